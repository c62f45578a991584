/** Finds the plans of one printer's runs, in the background. Nothing waits for it but the printer's history. */
import type { LiveState, Print } from '#shared/domain/model.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import type { UsageProfile } from '../../api/usage-profile.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';
import { inspectOnPrinter } from './file-reader.ts';
import { NO_PLAN, type Plan, planOfDescription, planOfPlate, planOfPrint } from './plan.ts';

const RETRY_MS = 30_000;
const FIRST_BUSY_MS = 5_000;
const MAX_TRIES = 4;
/** The number of plans to cache. Each has a profile of up to a megabyte. */
const MAX_KEPT = 4;

type Ports = Readonly<{ shop: () => LiveState; library: PrintableFiles; now: () => number }>;

/** What identifies the file of a run. */
export type Subject = Readonly<{ print: Print | undefined; file: string | null; plateIndex: number | null }>;

export type Found = Readonly<{ plan: Plan; isFinal: boolean }>;

/** A plate in the library. */
type Stored = Readonly<{ id: string; plate: Readonly<{ index: number }> }>;

type Entry = {
  plan: Plan;
  profile: UsageProfile | null;
  isFinal: boolean;
  tries: number;
  /** When the next attempt to load is due, in monotonic ms. */
  retryAt: number;
  /** The current backoff if the printer refused the download because it is printing, and otherwise 0. */
  busyMs: number;
  loading: Promise<void> | null;
};

const stem = (name: string) => name.replace(/^.*\/|(\.gcode)?\.(b?gcode|gco|3mf|ufp)$/gi, '').toLowerCase();

export class Plans {
  readonly #ports: Ports;
  readonly #entries = new Map<string, Entry>();
  #transfers = new AbortController();

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Returns the best plan that is known now, without loading anything. */
  get(subject: Subject): Found {
    const shop = this.#ports.shop();
    const { print } = subject;
    const stored = this.#inLibrary(subject);
    const entry = this.#entries.get(this.#keyOf(stored, subject));
    const profile = entry?.profile ?? null;
    const isFinal = entry?.isFinal ?? (stored ?? subject.file) === null;
    if (print?.attempt) return { plan: planOfPrint(shop, print, profile), isFinal };
    if (stored) return { plan: planOfPlate(stored.plate, profile, stored.id), isFinal };
    if (entry?.plan.filaments.length) return { plan: entry.plan, isFinal };
    if (print?.recordOnly) return { plan: planOfPrint(shop, print, null), isFinal };
    const guess = this.#namesake(subject);
    return { plan: guess ? { ...planOfPlate(guess.plate, profile, null), isGuess: true } : NO_PLAN, isFinal };
  }

  /**
   * Loads the file's plan or profile, if an attempt is due. Never rejects with DriverError.
   * @param driver null if the printer must be left alone
   */
  async load(subject: Subject, driver: Driver | null, isPrinting: boolean): Promise<void> {
    const stored = this.#inLibrary(subject);
    const key = this.#keyOf(stored, subject);
    const entry = this.#entries.get(key) ?? this.#add(key);
    const isDue = (entry.busyMs > 0 && !isPrinting) || this.#ports.now() >= entry.retryAt;
    if (entry.loading === null && !entry.isFinal && isDue) {
      const reading = stored
        ? this.#readProfile(entry, stored)
        : this.#readFile(entry, subject, driver, isPrinting);
      entry.loading = reading.finally(() => {
        entry.loading = null;
      });
    }
    await entry.loading;
  }

  /** Call when a file on the printer may have been replaced. */
  forget(file: string | null): void {
    for (const key of this.#entries.keys()) if (key.startsWith(`${file}\n`)) this.#entries.delete(key);
  }

  /** Stops any transfer, so that an upload has the printer to itself. */
  interrupt(): void {
    if (![...this.#entries.values()].some(({ loading }) => Boolean(loading))) return;
    this.#transfers.abort();
    this.#transfers = new AbortController();
  }

  /**
   * The cache key. A printer may name the plate a moment after the file, and a file with only that plate keeps its key
   * so that it is not fetched again.
   */
  #keyOf(stored: Stored | null, { file, plateIndex }: Subject): string {
    if (stored) return `${stored.id} ${stored.plate.index}`;
    const { loading, plan } = this.#entries.get(`${file}\nnull`) ?? {};
    const isSame = Boolean(loading) || (plan?.plateIndex === plateIndex && !plan.isGuess);
    return `${file}\n${isSame ? null : plateIndex}`;
  }

  #add(key: string): Entry {
    const entry = {
      plan: NO_PLAN,
      profile: null,
      isFinal: false,
      tries: 0,
      retryAt: -Infinity,
      busyMs: 0,
      loading: null,
    };
    this.#entries.set(key, entry);
    const idle = [...this.#entries].filter(([, { loading }]) => loading === null);
    for (const [old] of idle.slice(0, -MAX_KEPT)) this.#entries.delete(old);
    return entry;
  }

  /** How much longer a run's file is than its plate's G-code, because of an ejection snippet. */
  addedBytes(subject: Subject): number {
    return this.#uploaderOf(subject)?.attempt?.ejection?.addedBytes ?? 0;
  }

  /** The print for which a run's file may have been uploaded. An upload's name is unique, so reprints are found too. */
  #uploaderOf({ print, file }: Subject) {
    const isUpload = !print?.attempt && /-P-\d+-\w+\.|^P-\d+-\w+\./.test(file ?? '');
    const { prints } = this.#ports.shop();
    return isUpload ? [...prints.values()].find(({ attempt }) => attempt?.fileName === file) : print;
  }

  /** Finds the library plate that a run prints, or null. */
  #inLibrary(subject: Subject) {
    const { files } = this.#ports.shop();
    const source = this.#uploaderOf(subject);
    const stored = files.get(source?.attempt ? (source.fileId ?? '') : '');
    const plate = stored?.plates.find(({ index }) => index === source?.plateIndex);
    return stored && plate ? { id: stored.id, plate } : null;
  }

  /** The library's newest file of the same name. */
  #namesake({ file, plateIndex }: Subject) {
    const name = stem(file ?? '');
    const [stored] = [...this.#ports.shop().files.values()]
      .filter((libraryFile) => file !== null && stem(libraryFile.name) === name)
      .sort((a, b) => b.createdAt - a.createdAt);
    const plate = stored?.plates.find(({ index }) => index === plateIndex) ?? stored?.plates[0];
    return stored && plate ? { id: stored.id, plate } : null;
  }

  async #readProfile(entry: Entry, { id, plate }: Stored) {
    entry.profile = await this.#ports.library.usageProfile(id, plate.index);
    entry.isFinal = true;
  }

  async #readFile(entry: Entry, subject: Subject, driver: Driver | null, isPrinting: boolean): Promise<void> {
    const { library, now } = this.#ports;
    const { file, plateIndex } = subject;
    const { signal } = this.#transfers;
    if (driver === null && file !== null) return;
    try {
      if (driver !== null && file !== null) {
        const described = await driver.describeFile?.(file).catch(ignoreProblem);
        if (described) entry.plan = planOfDescription(described);
        const inspected = await inspectOnPrinter(library, driver, file, plateIndex, signal);
        const plate = inspected?.plate ?? inspected?.metadata.plates[0];
        const plan = inspected && plate && planOfPlate(plate, inspected.profile, inspected.fileId);
        if (plan?.filaments.length) {
          const estimateSeconds = plan.estimateSeconds ?? entry.plan.estimateSeconds;
          entry.plan = { ...plan, estimateSeconds, isGuess: inspected?.plate === null };
        }
      }
    } catch (cause) {
      if (signal.aborted) return;
      const code = cause instanceof DriverError ? cause.code : 'badResponse';
      entry.busyMs = code === 'busy' && isPrinting ? 2 * entry.busyMs || FIRST_BUSY_MS : 0;
      entry.retryAt = now() + (entry.busyMs || RETRY_MS);
      if (entry.busyMs > 0 || (code !== 'fileMissing' && ++entry.tries < MAX_TRIES)) return;
    }
    const guess = entry.plan.filaments.length === 0 ? this.#namesake(subject) : null;
    if (guess) await this.#readProfile(entry, guess);
    entry.isFinal = true;
  }
}

export function ignoreProblem(cause: unknown): null {
  if (cause instanceof DriverError) return null;
  throw cause;
}
