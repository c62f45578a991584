/**
 * Serves the sample shop from memory: REST, the web UI in dist/renderer and its WebSocket.
 * Usage: `node --import tsx electron/test/support/solo-server.ts [port]`. A line on stdin sets the mode
 * (`readingOnly`, `alone`, …).
 */
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { startHttp } from '../../http/server.ts';
import { createConcurrencyLimit } from '../../http/concurrency-limit.ts';
import { Mode } from '../../../shared/contract/health.ts';
import { sampleShop } from '../../../shared/domain/sample/shop.ts';
import { createLogger, writeToStderr } from '../../logging/logger.ts';
import { createSolo } from './solo.ts';
import { testAuthenticator } from '../../auth/testing/sessions.ts';

const solo = createSolo();
for (const command of sampleShop()) {
  const answer = await solo.execute(command);
  if (!answer.ok) console.error('Sample command refused:', command, answer.refusal);
}
const { address } = await startHttp({
  workstation: solo,
  auth: testAuthenticator(solo),
  noAuth: true,
  host: '127.0.0.1',
  port: Number(process.argv[2] ?? 5100),
  uiDirectory: fileURLToPath(new URL('../../../dist/renderer', import.meta.url)),
  build: 'solo',
  imports: createConcurrencyLimit(),
  log: createLogger([writeToStderr]),
});
console.log(`http://${address.host}:${address.port}`);

createInterface({ input: process.stdin }).on('line', (line) => {
  const mode = Mode.safeParse(line.trim());
  if (mode.success) solo.setMode(mode.data);
  else console.error(`Modes: ${Mode.options.join(', ')}`);
});
