/**
 * Runs one node in its own process: `peer-process.ts self options-as-json node=address…`. It prints `ready`, and then
 * sends every frame back. It exits when its standard input ends, so it never outlives the test.
 */
import { transport } from '@synod/transport-tcp'

const [self, options, ...places] = process.argv.slice(2)
const addresses = new Map(places.map((place) => place.split('=') as [string, string]))
const node = await transport.open({ self: self!, addresses, options: JSON.parse(options!) })
node.onFrame((from, frame) => node.send(from, frame))
process.stdin.once('end', () => process.exit()).resume()
process.stdout.write('ready\n')
