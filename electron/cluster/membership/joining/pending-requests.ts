import type { Author } from '#shared/domain/access/permissions.ts';
/** Join requests that are waiting for a user to compare the digits and approve. */

/** A user cannot reasonably compare more than this at once. */
export const MAX_REQUESTS = 4;

export type JoinRequest = Readonly<{
  /** Unique per request, so that an approval cannot reach a different joiner. */
  id: string;
  /** The name that the joiner gave. */
  name: string;
  /** The joiner's source address. */
  host: string;
  digits: string;
  /** When the request was added, in ms on the caller's clock. */
  since: number;
}>;

export type RequestHandlers = Readonly<{
  /**
   * @param by the member on which the request was approved
   * @param author who approved
   */
  approve: (by: string, author: Author | undefined) => void;
  decline: () => void;
}>;

export class PendingJoinRequests {
  readonly #pending = new Map<string, Readonly<{ request: JoinRequest; handlers: RequestHandlers }>>();
  readonly #onChange: () => void;

  /** @param onChange called after every change to the list */
  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Oldest first. */
  list(): readonly JoinRequest[] {
    return [...this.#pending.values()].map(({ request }) => request);
  }

  /** The request stays listed until `remove`. */
  add(request: JoinRequest, handlers: RequestHandlers): void {
    this.#pending.set(request.id, { request, handlers });
    this.#onChange();
  }

  remove(id: string): void {
    if (this.#pending.delete(id)) this.#onChange();
  }

  /** Returns false if the request is no longer pending. */
  approve(id: string, by: string, author?: Author): boolean {
    return this.#answer(id, (handlers) => handlers.approve(by, author));
  }

  decline(id: string): boolean {
    return this.#answer(id, (handlers) => handlers.decline());
  }

  #answer(id: string, respond: (handlers: RequestHandlers) => void): boolean {
    const pending = this.#pending.get(id);
    if (pending !== undefined) respond(pending.handlers);
    return pending !== undefined;
  }
}
