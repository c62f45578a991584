/** Accesses a test app's main process through Node's inspector. */
import { WebSocket } from 'ws';
import { z } from 'zod';
import type { RunningApp } from '../../test/support/app-process.ts';
import { until } from '../../test/support/until.ts';

/** A process that runs the app with `INSPECT_FLAG`, and may start it again. */
export type Inspected = Pick<RunningApp, 'waitForOutput'>;

/** Enables the inspector. Packaged builds do not allow it. */
export const INSPECT_FLAG = '--inspect=0';

const InspectorResponse = z.object({
  id: z.number(),
  result: z.object({
    result: z.object({ value: z.unknown().optional() }),
    exceptionDetails: z.unknown().optional(),
  }),
});

/**
 * Evaluates an expression in the main process, with `require` in scope, and resolves with its JSON value.
 * The inspector can interrupt Node while it drains the `process.nextTick` queue. A tick scheduled then is
 * lost, along with all later ones, which stalls every socket and stream. The expression is therefore deferred
 * to its own event loop turn.
 */
export async function evalInMain(app: Inspected, expression: string): Promise<unknown> {
  const deferred = `((require) => new Promise(setImmediate).then(() => (${expression})))(require)`;
  // The last address is that of the latest start.
  const [, address = ''] = await app.waitForOutput(/^.*Debugger listening on (ws:\S+)/s);
  const socket = new WebSocket(address);
  try {
    return await new Promise((resolve, reject) => {
      const params = {
        expression: deferred,
        awaitPromise: true,
        returnByValue: true,
        includeCommandLineAPI: true,
      };
      socket.on('error', reject);
      socket.on('open', () => socket.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params })));
      socket.on('message', (data: Buffer) => {
        const response = InspectorResponse.safeParse(JSON.parse(data.toString('utf8')));
        if (!response.success) return;
        const { result, exceptionDetails } = response.data.result;
        if (exceptionDetails === undefined) resolve(result.value);
        else reject(new Error(`in the main process: ${JSON.stringify(exceptionDetails)}`));
      });
    });
  } finally {
    socket.close();
  }
}

const WINDOW = `require('electron').BrowserWindow.getAllWindows()[0]`;

/** Closes the window as a user would. */
export async function closeWindow(app: Inspected): Promise<void> {
  await evalInMain(app, `${WINDOW}.close()`);
}

export async function isWindowVisible(app: Inspected): Promise<boolean> {
  return z.boolean().parse(await evalInMain(app, `${WINDOW}.isVisible()`));
}

/** Resolves once the window has a page and is not loading another. */
export async function waitForLoad(app: Inspected): Promise<void> {
  const isLoaded = `${WINDOW}.webContents.getURL() !== '' && !${WINDOW}.webContents.isLoading()`;
  await until('a loaded page', async () => z.boolean().parse(await evalInMain(app, isLoaded)));
}
