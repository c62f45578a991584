/** Detects a file's format from its contents. File names are unreliable and ignored. */
import { EXPORT_FORMAT } from '../contract/everything.ts';
import { type Said, said } from '../contract/file-flaws.ts';
import { type FileKind, SHEET_NAMES } from '../contract/files.ts';
import { parseCsv } from './csv.ts';
import { SHEETS } from './sheets/index.ts';
import { knows, MAX_COLUMNS } from './sheets/read.ts';

/** The format, with `sure` set if it is unambiguous, or the reason why the file cannot be imported. */
export type Recognised =
  Readonly<{ kind: FileKind; sure: boolean }> | (Readonly<{ kind: null }> & Required<Said>);

const nothing = (why: Required<Said>): Recognised => ({ kind: null, ...why });

/** @returns a message if the file is empty or clearly binary, otherwise null */
export function notText(bytes: Uint8Array): Required<Said> | null {
  if (bytes.length === 0) return said('empty');
  const begins = (...start: number[]) => start.every((byte, at) => bytes[at] === byte);
  // The ZIP (.xlsx, .ods) and OLE (.xls) signatures.
  if (begins(0x50, 0x4b, 3, 4) || begins(0xd0, 0xcf, 0x11, 0xe0)) return said('workbook');
  const isUtf16 = begins(0xff, 0xfe) || begins(0xfe, 0xff);
  return !isUtf16 && bytes.subarray(0, 4_096).includes(0) ? said('notText') : null;
}

/** @param text the whole file */
export function recognise(text: string): Recognised {
  const start = text.trimStart().slice(0, 1);
  if (start === '') return nothing(said('empty'));
  return start === '{' || start === '[' ? ofJson(text) : ofTable(text);
}

type Fields = Readonly<Record<string, unknown>>;
const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

function ofJson(text: string): Recognised {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return nothing(said('damagedJson'));
  }
  if (Array.isArray(json)) return { kind: 'spoolman', sure: true };
  const fields: Fields = isFields(json) ? json : {};
  const has = (...names: string[]) => names.some((name) => name in fields);
  if (fields['format'] === EXPORT_FORMAT) return { kind: 'everything', sure: true };
  if (has('spools', 'vendors')) return { kind: 'spoolman', sure: true };
  if (has('printers', 'jobs', 'print_jobs')) return { kind: 'original', sure: true };
  // Both formats have filaments, but only legacy ones have a `type`.
  if (has('filaments')) {
    const [first]: unknown[] = isFields(fields['filaments']) ? Object.values(fields['filaments']) : [];
    return { kind: isFields(first) && 'type' in first ? 'original' : 'spoolman', sure: false };
  }
  return nothing(said('unknownJson'));
}

function ofTable(text: string): Recognised {
  const header = [...firstRow(text)];
  const ranked = SHEET_NAMES.map((kind) => ({ kind, ...knows(SHEETS[kind], header) })).sort(
    (one, other) => Number(other.enough) - Number(one.enough) || other.count - one.count,
  );
  const [best, second] = ranked;
  if (best === undefined || best.count === 0) return nothing(said('unknownTable'));
  const sure = best.enough && !(second?.enough === true && second.count === best.count);
  return { kind: best.kind, sure };
}

/** Maximum number of blank lines before the header. */
const MOST_BLANK = 100;

function* firstRow(text: string): Generator<string> {
  let blank = 0;
  for (const row of parseCsv(text)) {
    if (row.kind === 'fault' || blank > MOST_BLANK) return;
    blank += 1;
    if (row.cells.every((cell) => cell.trim() === '')) continue;
    yield* row.cells.slice(0, MAX_COLUMNS);
    return;
  }
}
