/** Limits how much of something is in progress at once, in such a way that nobody can use it up for the others. */
import { type Principal, principalId } from '#shared/domain/access/permissions.ts';
import { HttpError } from './errors.ts';

export type Quota = Readonly<{
  /** What is counted, in the plural. */
  of: string;
  /** For everyone together. */
  max: number;
  /** What each person or token gets even while others have reached `max`. */
  share: number;
  /** The refusal's code, if it has one of its own. */
  code?: string;
}>;

/** All of a workstation's servers share this one. A file takes much memory, and only operators can import. */
export const IMPORTS: Quota = { of: 'imports', max: 3, share: 0 };

export type ConcurrencyLimit = Readonly<{
  /**
   * Takes a slot, and returns an idempotent function that releases it.
   * @throws HttpError 503 if none is free
   */
  acquire: (principal: Principal) => () => void;
}>;

export function createConcurrencyLimit({ of, max, share, code }: Quota): ConcurrencyLimit {
  const slots = new Set<Readonly<{ holder: string }>>();
  return {
    acquire(principal) {
      const slot = { holder: principalId(principal) };
      if (slots.size >= max && [...slots].filter(({ holder }) => holder === slot.holder).length >= share) {
        const message = `The limit of ${max} ${of} at a time has been reached. Try again shortly.`;
        throw new HttpError(503, message, { 'retry-after': '2' }, code);
      }
      slots.add(slot);
      return () => void slots.delete(slot);
    },
  };
}
