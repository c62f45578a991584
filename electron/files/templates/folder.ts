/** Lays out a template's working folder, and keeps the template to the files in it and to installed libraries and fonts. */
import { readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, normalize, relative, resolve, sep } from 'node:path';
import { inclusionsIn, isFont } from '#shared/domain/templates/parameters.ts';
import { makeDirectory, pathExists } from '../../platform/files.ts';
import { unpackTemplateZip } from '../library/template-zip.ts';
import { failure } from './output.ts';

/** Our own files lie beside the template's, so their names must not be likely ones. */
export const ownFile = (name: string) => `printraft-${name}`;
export const TEMPLATE_FILE = ownFile('template.scad');

/** `cwd` is the folder that has the template. It is `root`, or lies in it. */
export type Folder = Readonly<{ root: string; cwd: string }>;

const leadsOut = (path: string) => isAbsolute(path) || normalize(path).split(sep)[0] === '..';
const isIn = (root: string, path: string) => !leadsOut(relative(root, path));
const isSource = (path: string) => /\.scad$/i.test(path);
const readText = async (path: string) => new TextDecoder().decode(await readFile(path));

/** The folder of the file that the template came from. If that has been edited since, the one nearest to the top. */
async function homeOf(source: string, files: readonly string[]): Promise<string | undefined> {
  const sources = files.filter(isSource).sort((a, b) => a.split(sep).length - b.split(sep).length);
  for (const path of sources) if ((await readText(path)) === source) return dirname(path);
  return sources[0] && dirname(sources[0]);
}

/**
 * Follows `include` and `use` before OpenSCAD does. A name that is not in the folder is left to the installed libraries. A
 * font from the author's own computer is left out, since the template asks for it by its name anyway.
 */
async function followInclusions(root: string, path: string, seen: Set<string>): Promise<void> {
  if (seen.has(path)) return;
  seen.add(path);
  const source = await readText(path);
  let kept = source;
  for (const { statement, name } of inclusionsIn(source)) {
    const target = resolve(dirname(path), name);
    const isOwn = isIn(root, target) && (await pathExists(target));
    // `include` reads a file as a program, whatever it is called.
    const usesFont = statement.startsWith('use') && isFont(name);
    if (isOwn && !usesFont) await followInclusions(root, target, seen);
    if (isOwn || !leadsOut(name)) continue;
    if (!usesFont) throw failure(isIn(root, target) ? 'lacksFile' : 'readsFile', name);
    kept = kept.replaceAll(statement, '');
  }
  if (kept !== source) await writeFile(path, kept);
}

export const usingFonts = (cwd: string, fonts: readonly string[]): string[] =>
  fonts.map((font) => `use <${relative(cwd, font).replaceAll(sep, '/')}>`);

/** We check a text's length in characters. OpenSCAD after 2021 would cut it off at that many bytes. */
const withoutLengths = (source: string) => source.replace(/("[ \t]*;[ \t]*)\/\/[ \t]*\d+[ \t]*$/gm, '$1');

/** Rejects with SliceError if the template names a file outside. `root` must be empty. */
export async function layOut(root: string, source: string, zipPath: string | undefined): Promise<Folder> {
  await makeDirectory(root);
  const files = zipPath === undefined ? [] : await unpackTemplateZip(zipPath, root);
  const cwd = (await homeOf(source, files)) ?? root;
  const path = join(cwd, TEMPLATE_FILE);
  // Many templates leave it to their users to install the fonts that come with them.
  await writeFile(path, [withoutLengths(source), ...usingFonts(cwd, files.filter(isFont))].join('\n'));
  await followInclusions(root, path, new Set());
  return { root, cwd };
}

/** Rejects if OpenSCAD has listed a file outside that is neither a library nor a font, which `layOut` has checked. */
export function checkDependencies({ root, cwd }: Folder, dependencies: readonly string[]): void {
  const foreign = dependencies.find(
    (path) => !isSource(path) && !isFont(path) && !isIn(root, resolve(cwd, path)),
  );
  if (foreign !== undefined) throw failure('readsFile', basename(foreign));
}

/** Rejects unless all the shapes and pictures that OpenSCAD is about to read are in the folder. */
export async function checkImports({ root, cwd }: Folder, names: readonly string[]): Promise<void> {
  for (const name of names) {
    const path = resolve(cwd, name);
    if (!isIn(root, path)) throw failure('readsFile', basename(name));
    if (!(await pathExists(path))) throw failure('lacksFile', name);
  }
}
