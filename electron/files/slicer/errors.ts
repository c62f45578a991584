import type { SlicedFileProblem } from '#shared/domain/files/schema.ts';

const MESSAGES: Record<SlicedFileProblem, string> = {
  empty: 'The file is empty.',
  noShape: 'The model has no shape to print.',
  tooComplex: 'The model is too detailed to read.',
  unknownFormat: 'This is not a G-code, binary G-code, 3MF, UFP, STL, OBJ or STEP file.',
  truncated: 'The end of the file is missing. Export or copy it again.',
  damaged: 'The file is damaged. Export or copy it again.',
  unsafeArchive: 'The file is not safe to unpack.',
};

/** The content of a file is at fault. The message is in English; the UI translates `code`. */
export class SlicedFileError extends Error {
  override readonly name = 'SlicedFileError';
  readonly code: SlicedFileProblem;

  /** `detail` is a sentence to add to the standard message. */
  constructor(code: SlicedFileProblem, options: ErrorOptions & { detail?: string } = {}) {
    super(options.detail ? `${MESSAGES[code]} ${options.detail}` : MESSAGES[code], options);
    this.code = code;
  }
}

/** Blames a decoder's error on the file. Errors of the operating system pass through. */
export function blameFile(error: unknown, code: SlicedFileProblem): Error {
  const keep = error instanceof SlicedFileError || (error instanceof Error && 'syscall' in error);
  return keep ? error : new SlicedFileError(code, { cause: error });
}
