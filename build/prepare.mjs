/** npm's `prepare` script: builds dist/ for `npm pack`, and for an installation from a git URL. */
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import './build.mjs';

// For a git URL, npm first runs `npm install` in a temporary clone, with this variable set. npm 11 passes `--global` on to
// that command, which then links the clone into the global folder. The package would be unpacked through the link, and
// deleted with the clone, so the link must become a folder again.
if (process.env._PACOTE_NO_PREPARE_ && process.env.npm_config_global) {
  const target = join(
    execSync('npm root --global', { encoding: 'utf8' }).trim(),
    process.env.npm_package_name,
  );
  if (existsSync(target) && realpathSync(target) === realpathSync('.')) {
    unlinkSync(target);
    mkdirSync(target);
  }
}
