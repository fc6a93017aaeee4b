import { z } from 'zod'
import { integerFrom } from './json-shapes.ts'

/** The answer to `GET /node/checkup`. */
export const checkupShape = z
  .object({
    id: z.string(),
    time: integerFrom(0).describe("The node's clock, in milliseconds since 1970."),
    isSupervised: z.boolean().describe('Whether `synod start` runs this node.'),
    formats: z
      .object({ log: integerFrom(1), commands: integerFrom(1) })
      .optional()
      .describe('The newest formats that this version of Synod knows. Absent until the store is open.'),
    damage: z.string().optional().describe("How many slots of this node's log were found damaged, and how many were repaired."),
    split: z.string().optional().describe('Set if an epoch that was ended by force continues elsewhere.'),
    storeProblem: z.string().optional().describe('Why the node cannot read from its store at the moment.'),
    isMissingKeys: z.literal(true).optional().describe('Set while this node lacks the keys for personal data.'),
    address: z.string().describe('The address of this node, as its own config has it.'),
    links: z
      .array(
        z.object({
          peer: z.string(),
          addresses: z.array(z.string()).describe('The addresses at which this node looks for the peer.'),
          isUp: z.boolean(),
          why: z.string().optional().describe('Why the peer is not connected, although something answers at its address.'),
        }),
      )
      .describe('The connections to the other members. Empty if the transport does not count by peer.'),
    disks: z
      .array(
        z.object({
          of: z.string().meta({ enum: ['journal', 'store'] }),
          folder: z.string().optional().describe('Absent for the store, which may be on another machine.'),
          bytes: integerFrom(0),
          freeBytes: integerFrom(0),
        }),
      )
      .describe('The disks that the node can measure.'),
    certificateExpiresAt: integerFrom(0)
      .optional()
      .describe('When the certificate of the node, or that of the authority, expires, in milliseconds since 1970. Absent without tls.'),
    backup: z
      .object({
        folder: z.string(),
        everyMinutes: integerFrom(1),
        ageSeconds: z.number().optional().describe('The age of the newest backup. Absent if there is none.'),
        failure: z.string().optional().describe('Why the last attempt failed. Absent after a success.'),
      })
      .optional()
      .describe('Absent if the node takes no backups on its own.'),
  })
  .meta({ id: 'Checkup' })

export type Checkup = z.infer<typeof checkupShape>
