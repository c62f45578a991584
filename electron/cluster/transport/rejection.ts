/** The frame sent to a rejected peer before its connection is closed. */
import { z } from 'zod';
import { FORMAT } from '#shared/contract/format.ts';
import { Chain, recentChain } from './hello.ts';
import type { RejectionCode } from './types.ts';

/** Unknown codes from newer versions become a generic rejection. */
const Code = z.enum(['removed', 'copy', 'otherShop', 'update', 'refused']).catch('refused');

/** Formats up to 12 do not send their number. */
const Format = z.int().default(0);

const Frame = z.object({ refused: Code, message: z.string().max(400), chain: Chain, format: Format });

export type Rejection = Readonly<{
  code: RejectionCode;
  message: string;
  chain: readonly string[];
  format: number;
}>;

/** @param chain this node's CA chain, which the peer may need to verify the sender */
export function rejectionFrame(code: RejectionCode, message: string, chain: readonly string[]): unknown {
  return { refused: code, message: message.slice(0, 400), chain: recentChain(chain), format: FORMAT };
}

/** Returns null if the frame is not a rejection. */
export function parseRejection(value: unknown): Rejection | null {
  if (typeof value !== 'object' || value === null || !('refused' in value)) return null;
  const parsed = Frame.safeParse(value);
  if (!parsed.success) return null;
  const { refused: code, ...rest } = parsed.data;
  return { code, ...rest };
}
