/** Reads and changes the shop's records through `/api/v2`. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { AttentionSummary } from '#shared/attention/response.ts';
import { DispatchStatus } from '#shared/contract/dispatch.ts';
import { JobPreflight } from '#shared/contract/preflight.ts';
import { JobList, type JobRow } from '#shared/contract/v1.ts';
import { Job, LibraryFile, Printer, RECORDS, Settings } from '#shared/contract/v2.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { printersNamed } from '#shared/domain/printers/names.ts';
import type { RestClient } from './client.ts';
import { CliError } from './errors.ts';
import type { Upload } from './transport.ts';

/** Parameters that are undefined are not sent. */
type Query = Readonly<Record<string, string | number | boolean | undefined>>;

const PAGE_SIZE = 500;
/** Shorter prefixes of a file's id could match by accident. */
const MIN_ID_PREFIX = 6;

/** Serves one CLI command. All methods reject with CliError. */
export class RecordsApi {
  readonly #client: RestClient;
  readonly #onStale: (() => void) | undefined;
  #isLocal = false;

  /** @param onStale if given, reads use the workstation's own copy while the shop is read-only, and call this once */
  constructor(client: RestClient, onStale?: () => void) {
    this.#client = client;
    this.#onStale = onStale;
  }

  /** Reads every page of a list, or stops once it has `enough` items. */
  async list<T>(name: string, item: z.ZodType<T>, query: Query = {}, enough = Infinity): Promise<T[]> {
    const Page = z.object({ items: z.array(item), next: z.string().nullable() });
    const items: T[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.#read(`/api/v2/${name}`, Page, { ...query, limit: PAGE_SIZE, cursor });
      items.push(...page.items);
      cursor = page.next ?? undefined;
    } while (cursor !== undefined && items.length < enough);
    return items;
  }

  /** Reads a list that has no pages. */
  async unpaged<T>(name: string, item: z.ZodType<T>): Promise<T[]> {
    return (await this.#read(`/api/v2/${name}`, z.object({ items: z.array(item) }))).items;
  }

  /** Reads a whole list, keyed by id. */
  async table<T extends Readonly<{ id: string }>>(name: string, item: z.ZodType<T>): Promise<Map<string, T>> {
    return new Map((await this.list(name, item)).map((record) => [record.id, record]));
  }

  get<T>(name: string, record: z.ZodType<T>, id: string): Promise<T> {
    return this.#read(`/api/v2/${name}/${encodeURIComponent(id)}`, record);
  }

  /** The jobs that are not archived, oldest first. `/api/v1` lists just those, each with its last printer. */
  async jobs(status?: string): Promise<(z.output<typeof Job> & JobRow)[]> {
    const rows = await this.#read('/api/v1/jobs', JobList, { status });
    if (rows.length === 0) return [];
    const query = { status: status && rows[0]?.status };
    // Archived jobs come last. The extra page covers jobs added since the first request.
    const listed = await this.list('jobs', Job, query, rows.length + PAGE_SIZE);
    const jobs = new Map(listed.reverse().map((job) => [job.id, job]));
    return rows.flatMap((row) => {
      const job = jobs.get(row.id);
      return job === undefined ? [] : [{ ...row, ...job }];
    });
  }

  settings(): Promise<z.output<typeof Settings>> {
    return this.#read('/api/v2/settings', Settings);
  }

  attention(): Promise<z.output<typeof AttentionSummary>> {
    return this.#read('/api/v2/attention', AttentionSummary);
  }

  dispatch(): Promise<DispatchStatus> {
    return this.#read('/api/v2/dispatch', DispatchStatus);
  }

  preflight(job: string): Promise<JobPreflight> {
    return this.#read(`/api/v2/jobs/${encodeURIComponent(job)}/preflight`, JobPreflight);
  }

  async timeZone(): Promise<string> {
    return (await this.settings()).timeZone;
  }

  /** Looks up a printer by id, or else by name. */
  async findPrinter(idOrName: string): Promise<z.output<typeof Printer>> {
    const printers = await this.table('printers', Printer);
    return (
      printers.get(idOrName) ?? onlyMatch('printer', idOrName, printersNamed(printers.values(), idOrName))
    );
  }

  /** Looks up a library file by name, id or the start of its id. */
  async findFile(text: string): Promise<z.output<typeof LibraryFile>> {
    const files = await this.list('files', LibraryFile);
    const matches = files.filter(
      ({ id, name }) => name === text || (text.length >= MIN_ID_PREFIX && id.startsWith(text)),
    );
    return onlyMatch('file', text, matches);
  }

  /** Looks up a part by id, or else by name. */
  async findPart(idOrName: string): Promise<Part> {
    const parts = await this.table('parts', RECORDS.parts);
    const named = [...parts.values()].filter(
      ({ name, personal }) => personal === null && name.toLowerCase() === idOrName.toLowerCase(),
    );
    return parts.get(idOrName) ?? onlyMatch('part', idOrName, named);
  }

  /** Resolves with the record that the command changed. `ids` is set if it created several. */
  execute<T>(command: CommandInput, entity: z.ZodType<T>) {
    const Result = z.object({ id: z.string(), ids: z.array(z.string()).optional(), entity });
    return this.#client.writeWithResult({ method: 'POST', path: '/api/v2/commands', body: command }, Result);
  }

  /** Adds a file to the library, unless it is already there. */
  async upload(name: string, upload: Upload): Promise<z.output<typeof LibraryFile>> {
    const { entity } = await this.#client.writeWithoutRetry({
      method: 'POST',
      path: withQuery('/api/v2/files', { name }),
      upload,
      schema: z.object({ entity: LibraryFile }),
      hint: 'Run the command again. A file is stored only once.',
    });
    return entity;
  }

  /** Streams a library file to `write`. Rejects at the end if the contents do not match the id. */
  async download(id: string, write: (chunk: Uint8Array) => Promise<void>): Promise<void> {
    const hash = createHash('sha256');
    const download = (chunk: Uint8Array) => {
      hash.update(chunk);
      return write(chunk);
    };
    const path = `/api/v2/files/${encodeURIComponent(id)}/content`;
    await this.#client.query({ method: 'GET', path, download }, z.undefined());
    if (hash.digest('hex') !== id) throw new CliError('unavailable', 'The download is damaged. Try again.');
  }

  async #read<T>(path: string, schema: z.ZodType<T>, query: Query = {}): Promise<T> {
    if (this.#isLocal) return this.#client.read(withQuery(path, { ...query, consistency: 'local' }), schema);
    try {
      return await this.#client.read(withQuery(path, query), schema);
    } catch (cause) {
      const isReadOnly = cause instanceof CliError && cause.problem?.status === 503;
      if (!isReadOnly || this.#onStale === undefined || !(await this.#hasLocalCopy())) throw cause;
      this.#isLocal = true;
      this.#onStale();
      return this.#read(path, schema, query);
    }
  }

  /** Without a shop, empty lists would look like lost records. */
  async #hasLocalCopy(): Promise<boolean> {
    const path = '/api/v2/printers?limit=1&consistency=local';
    return (await this.#client.read(path, z.object({ index: z.int() }))).index > 0;
  }
}

function withQuery(path: string, query: Query): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined) parameters.set(name, String(value));
  return `${path}?${parameters.toString()}`;
}

/** Throws CliError unless there is exactly one match. */
export function onlyMatch<T extends Readonly<{ id: string }>>(
  kind: string,
  text: string,
  matches: readonly T[],
): T {
  const [match, other] = matches;
  if (match === undefined) throw new CliError('refused', `There is no ${kind} ${text}.`);
  if (other === undefined) return match;
  const ids = matches.map(({ id }) => id).join(', ');
  throw new CliError('refused', `Several ${kind}s match ${text}. Use one of their IDs: ${ids}.`);
}
