/** Opens a sign-in link in the user's browser. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Environment, runtimeDirectory } from './runtime-directory.ts';

/**
 * Other users can read a command line, so the browser is given a private file that redirects to the link, as in
 * Jupyter. Resolves with whether a program was started; never rejects.
 * @param createLink called only if there is a browser to open
 */
export async function openInBrowser(
  createLink: () => string | Promise<string>,
  env: Environment = process.env,
): Promise<boolean> {
  const program = browserProgram(env);
  if (program === null) return false;
  try {
    const directory = runtimeDirectory(env);
    const page = join(directory, 'sign-in.html');
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await writeFile(page, redirectPage(await createLink()), { mode: 0o600 });
    const child = spawn(program, [page], { stdio: 'ignore', detached: true });
    await once(child, 'spawn');
    child.unref();
    return true;
  } catch {
    return false;
  }
}

/** BROWSER names a program, or is `none`, as in Vite. */
function browserProgram({ BROWSER, DISPLAY, WAYLAND_DISPLAY }: Environment): string | null {
  if (BROWSER) return BROWSER === 'none' ? null : BROWSER;
  if (process.platform === 'darwin') return 'open';
  if (process.platform === 'win32') return 'explorer.exe';
  return DISPLAY || WAYLAND_DISPLAY ? 'xdg-open' : null;
}

function redirectPage(link: string): string {
  const url = link.replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`);
  return `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0;url=${url}">
<title>PrintRaft</title>
<a href="${url}">Open PrintRaft</a>
`;
}
