/** CLI errors and their exit codes. */
import type { Problem } from '#shared/contract/problem.ts';

/** Scripts rely on these codes, and on the names, which --json reports as `reason`. */
export const EXIT = {
  done: 0,
  /** The shop rejected the request. Nothing changed. */
  refused: 1,
  /** Invalid command line. Nothing was sent. */
  usage: 2,
  /** The workstation is unreachable or has no majority. Nothing changed. */
  unavailable: 3,
  /** A write may or may not have been applied. */
  unknown: 4,
  /** Internal error. */
  fault: 70,
  /** Ctrl-C before any write was sent (128 + SIGINT, by shell convention). */
  interrupted: 130,
} as const;

export type ErrorReason = Exclude<keyof typeof EXIT, 'done'>;

/** An expected failure. The message is one line, written for the user. */
export class CliError extends Error {
  override readonly name = 'CliError';
  readonly reason: ErrorReason;
  /** The problem details from the response, if any. */
  readonly problem: Problem | null;

  constructor(reason: ErrorReason, message: string, options: ErrorOptions & { problem?: Problem } = {}) {
    super(message, options);
    this.reason = reason;
    this.problem = options.problem ?? null;
  }
}

/** Returns an error handler that adds a hint to the refusal with this code. It rethrows every error. */
export const withHint =
  (code: string, hint: (params: Problem['params']) => string) =>
  (cause: unknown): never => {
    if (!(cause instanceof CliError) || cause.problem?.code !== code) throw cause;
    const { problem } = cause;
    throw new CliError('refused', `${cause.message} ${hint(problem.params)}`, { cause, problem });
  };

/** A validation error and its position in an imported file. */
export type FileError = NonNullable<Problem['errors']>[number];

/** An import or dry run failed validation. */
export class ImportError extends CliError {
  readonly file: string;
  readonly errors: readonly FileError[];

  constructor(message: string, file: string, errors: readonly FileError[], options?: ErrorOptions) {
    super('refused', message, options);
    this.file = file;
    this.errors = errors;
  }
}

/** A write may or may not have been applied. Retrying with `key` is safe. */
export class UnknownOutcomeError extends CliError {
  readonly key: string;

  constructor(detail: string, key: string, options?: ErrorOptions) {
    super('unknown', `The change may or may not have been applied: ${detail}`, options);
    this.key = key;
  }
}
