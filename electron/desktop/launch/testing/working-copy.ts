/** An editable copy of the sources that shares this project's node_modules. */
import { cp, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { ROOT } from './npm.ts';

export type WorkingCopy = Readonly<{
  root: string;
  /** Replaces `text` in a file and returns the previous contents. */
  edit: (file: string, text: string, replacement: string) => Promise<string>;
  write: (file: string, text: string) => Promise<void>;
}>;

export async function copyProject(): Promise<WorkingCopy> {
  const root = await createTempDir();
  const sources = [
    'electron',
    'renderer',
    'shared',
    'build',
    'package.json',
    'tsconfig.json',
    'tsconfig.test.json',
  ];
  await Promise.all(sources.map((path) => cp(join(ROOT, path), join(root, path), { recursive: true })));
  await symlink(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  const write = (file: string, text: string) => writeFile(join(root, file), text);
  return {
    root,
    write,
    async edit(file, text, replacement) {
      const previous = await readFile(join(root, file), 'utf8');
      if (!previous.includes(text)) throw new Error(`${file} has no "${text}"`);
      await write(file, previous.replace(text, replacement));
      return previous;
    },
  };
}
