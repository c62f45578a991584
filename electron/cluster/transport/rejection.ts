/** The frame sent to a rejected peer before its connection is closed. */
import { z } from 'zod';
import { Chain, recentChain } from './hello.ts';
import type { RejectionCode } from './types.ts';

/** Unknown codes from newer versions become a generic rejection. */
const Code = z.enum(['removed', 'copy', 'otherShop', 'update', 'refused']).catch('refused');

const Frame = z.object({ refused: Code, message: z.string().max(400), chain: Chain });

export type Rejection = Readonly<{ code: RejectionCode; message: string; chain: readonly string[] }>;

/** @param chain this node's CA chain, which the peer may need to verify the sender */
export function rejectionFrame(code: RejectionCode, message: string, chain: readonly string[]): unknown {
  return { refused: code, message: message.slice(0, 400), chain: recentChain(chain) };
}

/** Returns null if the frame is not a rejection. */
export function parseRejection(value: unknown): Rejection | null {
  if (typeof value !== 'object' || value === null || !('refused' in value)) return null;
  const parsed = Frame.safeParse(value);
  if (!parsed.success) return null;
  const { refused, message, chain } = parsed.data;
  return { code: refused, message, chain };
}
