/**
 * The parts of the full export format (`shared/transfer/export.ts`) that a client needs in order to upload
 * one.
 */

export const EXPORT_FORMAT = 'printraft-export';

/** The prefix of a full export of any release that has not been reformatted. Its data format follows. */
export const EXPORT_START = `{"format":"${EXPORT_FORMAT}","version":`;

/** @param bytes at least the first `EXPORT_START.length` bytes of the file */
export const isExport = (bytes: Uint8Array): boolean =>
  new TextDecoder().decode(bytes.subarray(0, EXPORT_START.length)) === EXPORT_START;

const PARTS = '],\n"parts":[';
const PRODUCTS = '],\n"products":[';
const ORDERS = '],\n"orders":[';
const JOBS = '],\n"jobs":[';
const PRINTS = '],\n"prints":[';
/** Cannot match inside a JSON string, where quotes are escaped. */
const FINISHED_STATUS = /"status":"(?:Done|Cancelled)"/;
const LINES_PER_STEP = 256;
/** A limit on open jobs. It is more than fit in a file that is small enough to parse. */
const MAX_OPEN_JOBS = 20_000;

/** The closed orders to keep: enough for an import of recent orders to recognise them, and few enough to parse. */
export const MAX_CLOSED_ORDERS = 1_000;
const CLOSED_STATE = /"state":"(?:delivered|cancelled)"/;
const createdAtOf = (order: string) => Number(/"createdAt":(\d+)/.exec(order)?.[1]);

/** @param head an export up to the end of its orders */
function withoutOldOrders(head: string): string {
  const from = head.indexOf(ORDERS);
  const orders = from === -1 ? [] : head.slice(from + ORDERS.length + 1).split(',\n');
  const closed = orders.filter((order) => CLOSED_STATE.test(order));
  if (closed.length <= MAX_CLOSED_ORDERS) return head;
  const dated = closed.map((order) => ({ order, at: createdAtOf(order) })).sort((a, b) => b.at - a.at);
  const old = new Set(dated.slice(MAX_CLOSED_ORDERS).map(({ order }) => order));
  return `${head.slice(0, from)}${ORDERS}\n${orders.filter((order) => !old.has(order)).join(',\n')}`;
}

/** Leaves out the personalised parts that no order or job in the text names. */
function* withoutOldParts(text: string): Generator<undefined, string> {
  const from = text.indexOf(PARTS);
  const end = from === -1 ? -1 : text.indexOf(PRODUCTS, from);
  if (end === -1) return text;
  const rest = text.slice(end);
  const named = new Set(Array.from(rest.matchAll(/"part":("(?:[^"\\]|\\.)*")/g), ([, id]) => id));
  const kept: string[] = [];
  // Each line keeps the line break before it.
  for (const [n, part] of text
    .slice(from + PARTS.length, end)
    .split(/,(?=\n)/)
    .entries()) {
    if (!part.includes('"personal":{') || named.has(/"id":("(?:[^"\\]|\\.)*")/.exec(part)?.[1]))
      kept.push(part);
    if (n % LINES_PER_STEP === LINES_PER_STEP - 1) yield;
  }
  return `${text.slice(0, from)}${PARTS}${kept.join(',')}${rest}`;
}

/**
 * Strips finished jobs, prints, files and activity, which an import ignores, and old orders that are delivered or
 * cancelled, with their personalised parts. After a year these make up most of the file, which is then too large to upload
 * or parse. A reformatted export is returned unchanged.
 */
export function* withoutHistory(text: string): Generator<undefined, string> {
  const jobs = text.startsWith(EXPORT_START) ? text.indexOf(JOBS) : -1;
  const end = jobs === -1 ? -1 : text.indexOf(PRINTS, jobs);
  if (end === -1) return text;
  const open: string[] = [];
  // One record per line, each but the last followed by a comma.
  for (let from = jobs + JOBS.length + 1, n = 1; from < end; n++) {
    const next = text.indexOf('\n', from) + 1;
    const job = text.slice(from, Math.min(end, next - ',\n'.length));
    if (!FINISHED_STATUS.test(job) && open.push(job) > MAX_OPEN_JOBS) return text;
    from = next;
    if (n % LINES_PER_STEP === 0) yield;
  }
  const head = withoutOldOrders(text.slice(0, jobs));
  return yield* withoutOldParts(`${head}${JOBS}${open.map((job) => `\n${job}`).join(',')}]}\n`);
}
