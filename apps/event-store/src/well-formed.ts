import { z } from 'zod'

/** Checks that a string has no lone surrogate. The log stores text as UTF-8, which cannot encode one. */
export const wellFormed = z.refine<string>((text) => text.isWellFormed(), 'contains an unpaired UTF-16 surrogate')
