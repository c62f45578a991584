/** Control messages that members exchange outside Raft. None of them needs to be in the log. */
import { z } from 'zod';
import { Address, MAX_MEMBERS } from './roster/types.ts';

const Generation = z.int().nonnegative();

export const ControlMessage = z.discriminatedUnion('type', [
  /**
   * The sender is about to quit or sleep, so another member should take over as voter. False cancels this.
   */
  z.strictObject({ type: z.literal('quitting'), quitting: z.boolean() }),
  /** The members that the sender is connected to. */
  z.strictObject({ type: z.literal('peers'), peers: z.array(z.string().max(64)).max(MAX_MEMBERS) }),
  /** A CA private key (PKCS #8, base64). Only ever sent between authenticated members. */
  z.strictObject({
    type: z.literal('authorityKey'),
    generation: Generation,
    key: z.string().min(1).max(1_024),
  }),
  /** Requests a CA key that the sender lacks. */
  z.strictObject({ type: z.literal('authorityWanted'), generation: Generation }),
  /** Whether the sender could connect to the recipient's advertised address. */
  z.strictObject({ type: z.literal('dialBack'), reached: z.boolean() }),
  /** The address of a member that the sender is connected to, in case the recipient does not know it. */
  z.strictObject({ type: z.literal('introduction'), member: z.string().min(1).max(64), address: Address }),
]);
export type ControlMessage = Readonly<z.output<typeof ControlMessage>>;
export type SendControlMessage = (to: string, message: ControlMessage) => void;
