/** Errors for failed reads and writes, and fatal replica errors. */
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';

/** The request was definitely not applied. */
export class NotApplied extends Error {
  override readonly name = 'NotApplied';
}

/** The write may have been applied, or may still be. */
export class OutcomeUnknown extends Error {
  override readonly name = 'OutcomeUnknown';
}

/** The idempotency key was first used with another command. */
export class KeyReusedError extends Error {
  override readonly name = 'KeyReusedError';
}

/** This build cannot read the next log entry. Skipping it would make replicas diverge. */
export class NewerEntryError extends SystemError {
  override readonly name = 'NewerEntryError';
  constructor(options?: ErrorOptions) {
    super(errorDetail('newerEntry'), options);
  }
}

/** A majority has a different state at the same index, so this replica must resync. */
export class DivergedError extends SystemError {
  override readonly name = 'DivergedError';
  constructor() {
    super(errorDetail('diverged'));
  }
}

/** A snapshot is invalid, or log entries do not follow on from it. */
export class StateError extends Error {
  override readonly name = 'StateError';
}

/** The majority has continued without entries that this node holds. They must be exported before it resyncs. */
export class ForkedError extends Error {
  override readonly name = 'ForkedError';
}
