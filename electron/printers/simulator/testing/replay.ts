/** Holds a simulated printer to a recording of a real one. */
import { expect } from 'vitest';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';

/** Both are matched against dotted paths such as `body.result.jobs.0.status`. */
export type Tolerance = Readonly<{
  /** Values that need only have the recorded type, such as times and versions. */
  varying?: RegExp;
  /** Fields that are not compared at all. */
  ignored?: RegExp;
  /** If set, the simulation may leave out any field but these. */
  required?: RegExp;
}>;

const typeOf = (value: unknown) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** Lists the fields that are missing, invented or different. A recorded `<placeholder>` matches any string. */
export function differences(
  actual: unknown,
  recorded: unknown,
  tolerance: Tolerance = {},
  path = '',
): string[] {
  if (actual === recorded || tolerance.ignored?.test(path)) return [];
  if (actual === undefined && tolerance.required?.test(path) === false) return [];
  if (typeOf(actual) === typeOf(recorded)) {
    if (tolerance.varying?.test(path) || (typeof recorded === 'string' && /<[\w-]+>/.test(recorded)))
      return [];
    if (isObject(actual) && isObject(recorded)) {
      return Object.keys({ ...recorded, ...actual }).flatMap((key) =>
        differences(actual[key], recorded[key], tolerance, path === '' ? key : `${path}.${key}`),
      );
    }
  }
  return [`${path}: ${JSON.stringify(actual)}, but recorded ${JSON.stringify(recorded)}`];
}

/** Stands in for an uploaded file, whose content the recordings leave out. */
const fillerContent = (size: number) => ';'.repeat(size);

/** Sends a line's HTTP request, if it has one, and expects the recorded status and body. */
export async function expectRecordedAnswer(
  target: Readonly<{ url: string; secret: string }>,
  line: RecordedLine,
  tolerance: Tolerance = {},
): Promise<void> {
  if (line.request === undefined || line.status === undefined) return;
  const { method, path, json, form } = line.request;
  const headers = new Headers();
  for (const [name, value] of Object.entries(line.request.headers ?? {})) {
    headers.set(name, value.replace('<api-key>', target.secret));
  }
  let body: string | FormData | null = null;
  if (json !== undefined) {
    headers.set('content-type', 'application/json');
    body = JSON.stringify(json);
  } else if (form !== undefined) {
    body = new FormData();
    for (const [name, value] of Object.entries(form)) {
      if (typeof value === 'string') body.set(name, value);
      else body.set(name, new Blob([fillerContent(value.size)]), value.filename);
    }
  }
  const response = await fetch(target.url + path, { method, headers, body });
  const text = (await response.text()).replaceAll(target.url, 'http://printer.example');
  const actual = { status: response.status, body: /^[[{]/.test(text) ? (JSON.parse(text) as unknown) : text };
  const recorded = { status: line.status, body: line.body ?? '' };
  expect.soft(differences(actual, recorded, tolerance), `${line.source} ${method} ${path}`).toEqual([]);
}
