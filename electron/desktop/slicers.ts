/** Opens models in the slicers on this computer. The page names a slicer and a part, never a path. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, rm, rmdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { SLICER_SETTINGS } from '#shared/contract/desktop.ts';
import type { SlicerName } from '#shared/domain/files/profiles.ts';
import { SLICER_NAMES } from '#shared/domain/files/schema.ts';
import { isAsDrawn } from '#shared/domain/parts/schema.ts';
import type { State } from '#shared/domain/model.ts';
import { nameForSlicer } from '#shared/domain/parts/suggestions.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { type Library, LibraryError } from '../api/library-interface.ts';
import { listDirectory } from '../platform/files.ts';
import { chosenPath, findSlicer, isProgram, slicerAt } from '../platform/installed-slicers.ts';
import { portableName } from '../platform/paths.ts';
import type { Settings } from './settings/settings.ts';

/** With the slicer's additions, a name in any script still fits in 255 bytes. */
const MAX_NAME_BYTES = 180;
const COPY = /\.(?:stl|step)$/;

export type SlicersOptions = Readonly<{
  /** For the copies. It is not the system's temporary folder, which a slicer in a Flatpak cannot see. */
  directory: string;
  settings: Settings;
  /** The paths of the slicers that a person has named. */
  chosenSlicers: () => readonly string[];
  /** The workstation as the window's user may use it, if any. */
  workstation: () => Readonly<{ shop: State; library: Pick<Library, 'openGeometry'> }> | null;
  /** Shows the system's file dialog. Resolves with null if it is cancelled. */
  promptForProgram: () => Promise<string | null>;
}>;

export class SlicerError extends Error {
  override readonly name = 'SlicerError';
  readonly code: 'noSlicer' | 'notProgram';

  constructor(code: SlicerError['code']) {
    super(code);
    this.code = code;
  }
}

/** A slicer names its output after this, so that it is offered to the part. It also writes the name into the G-code. */
export function copyName(partName: string, extension: 'stl' | 'step'): string {
  const line = partName.replace(/[\p{C}\p{Z}]+/gu, ' ').replace(/^[-.~ ]+/, '');
  const { read } = new TextEncoder().encodeInto(line, new Uint8Array(MAX_NAME_BYTES));
  return `${portableName(line.slice(0, read)) || 'model'}.${extension}`;
}

export class Slicers {
  readonly #options: SlicersOptions;

  constructor(options: SlicersOptions) {
    this.#options = options;
  }

  async list(): Promise<SlicerName[]> {
    const programs = await Promise.all(SLICER_NAMES.map((name) => this.#programOf(name)));
    return SLICER_NAMES.filter((_, position) => programs[position] !== undefined);
  }

  /** Resolves once the slicer has been started. Rejects with SlicerError, LibraryError or the system's error. */
  async open(partId: string, slicer: SlicerName): Promise<void> {
    const program = await this.#programOf(slicer);
    if (program === undefined) throw new SlicerError('noSlicer');
    await this.removeOldCopies();
    const { folder, path } = await this.#writeCopy(partId);
    const child = spawn(program, [path], { cwd: folder, detached: true, stdio: 'ignore' });
    await once(child, 'spawn');
    child.unref();
  }

  /** Asks for a slicer's program. Rejects with SlicerError, or with the system's error if it cannot be saved. */
  async choose(): Promise<void> {
    const chosen = await this.#options.promptForProgram();
    if (chosen === null) return;
    // The dialog of macOS does not look inside an app.
    const path = basename(chosen).endsWith('.app')
      ? join(chosen, 'Contents/MacOS', slicerAt(chosen))
      : chosen;
    if (!(await isProgram(path))) throw new SlicerError('notProgram');
    await this.#options.settings.update({ [SLICER_SETTINGS[slicerAt(path)]]: path });
  }

  /** Deletes the copies of over a day ago, but nothing that a person has saved beside them. Never rejects. */
  async removeOldCopies(): Promise<void> {
    const { directory } = this.#options;
    const remove = async (folder: string) => {
      if (Date.now() - (await stat(folder)).mtimeMs < DAY_MS) return;
      for (const name of await listDirectory(folder)) if (COPY.test(name)) await rm(join(folder, name));
      await rmdir(folder);
    };
    const names = await listDirectory(directory).catch(() => []);
    await Promise.allSettled(names.map((name) => remove(join(directory, name))));
  }

  async #programOf(slicer: SlicerName): Promise<string | undefined> {
    const chosen = chosenPath(slicer, this.#options.chosenSlicers());
    return chosen !== undefined && (await isProgram(chosen)) ? chosen : (await findSlicer(slicer))[0];
  }

  async #writeCopy(partId: string) {
    const { directory } = this.#options;
    const workstation = this.#options.workstation();
    const part = workstation?.shop.parts.get(partId);
    if (!workstation || !part?.model) throw new LibraryError('fileNotFound');
    const { fileId, meshId, settings } = part.model;
    // A slicer makes more of a STEP file than of its triangles, but only those can be scaled or turned.
    const id = isAsDrawn(settings) ? fileId : (meshId ?? fileId);
    await mkdir(directory, { recursive: true, mode: 0o700 });
    const folder = await mkdtemp(join(directory, 'part-'));
    const { file, stream } = await workstation.library.openGeometry(id, settings);
    const name = nameForSlicer(workstation.shop, part);
    const path = join(folder, copyName(name, file.format === 'step' ? 'step' : 'stl'));
    await pipeline(stream, createWriteStream(path));
    return { folder, path };
  }
}
