import { bytes, messages, u53, type Bytes } from '@synod/codec'
import type { Index } from '@synod/log'

export type ChairMessage =
  /**
   * Asks the chair to give this entry an index. The message includes the sender's boot number, because a node's
   * offer ids start over each time it boots.
   */
  | { readonly kind: 'offer'; readonly boot: number; readonly id: number; readonly entry: Bytes }
  | { readonly kind: 'done'; readonly boot: number; readonly id: number; readonly index: Index }
  /** The chair has permanently given this index to this entry. */
  | { readonly kind: 'store'; readonly index: Index; readonly entry: Bytes }
  /** Tells the chair that this node has everything up to this index on disk. */
  | { readonly kind: 'stored'; readonly through: Index }
  | { readonly kind: 'decided'; readonly through: Index }

const question = { boot: u53, id: u53 }

export const codec = messages<ChairMessage>('chair', {
  offer: { ...question, entry: bytes },
  done: { ...question, index: u53 },
  store: { index: u53, entry: bytes },
  stored: { through: u53 },
  decided: { through: u53 },
})
