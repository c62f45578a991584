/** A stand-in for the classify route of PrintGuard 3.2, with the statuses and bodies of the real server. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

type Reply = Readonly<{ status: number; body?: string; headers?: Readonly<Record<string, string>> }>;

/** A number is a score. `silent` never answers, and `dead` drops the connection. */
export type Answer = number | Reply | 'silent' | 'dead';

const json = (status: number, body: unknown): Reply => ({
  status,
  body: JSON.stringify(body),
  headers: { 'content-type': 'application/json' },
});

export const BUSY = json(503, {
  detail: 'too many images are waiting to be classified, try again in a moment',
});
export const GARBAGE: Reply = { status: 200, body: '<html>Sign in</html>' };
export const redirectTo = (location: string): Reply => ({ status: 307, headers: { location } });

const MAX_PICTURE_BYTES = 32 * 1024 * 1024;

/** Without a `token` it takes any or none, like a server that has issued no token. */
export async function servePrintGuard(token = '') {
  const standIn = {
    url: '',
    token,
    /** The answers to the next pictures, each used once. */
    next: [] as Answer[],
    /** The answer once `next` is empty. A function may take its time. */
    answer: 0.02 as Answer | ((picture: Buffer) => Answer | Promise<Answer>),
    requests: [] as Readonly<{ authorization: string | undefined; picture: Buffer }>[],
    close: (): void => server.close().closeAllConnections(),
  };

  async function answerTo(request: IncomingMessage): Promise<Answer> {
    const { authorization, connection } = request.headers;
    const isRefused = standIn.token !== '' && authorization !== `Bearer ${standIn.token}`;
    // PrintGuard checks the token before it reads the picture.
    const picture = isRefused ? Buffer.alloc(0) : await buffer(request);
    standIn.requests.push({ authorization, picture });
    if (request.url !== '/api/v1/classify') return json(404, { detail: 'Not Found' });
    // It then closes the connection if it may, and a client that is still sending loses the answer.
    if (isRefused && connection === 'close' && Number(request.headers['content-length']) > 1_000_000)
      return 'dead';
    if (isRefused) return json(401, { detail: 'missing or invalid token' });
    if (picture.length > MAX_PICTURE_BYTES)
      return json(413, { detail: 'that upload is over the 32 MB limit' });
    if (!/^(ffd8|89504e47)/.test(picture.toString('hex', 0, 4)))
      return json(400, { detail: 'could not decode image' });
    const answer = standIn.next.shift() ?? standIn.answer;
    return typeof answer === 'function' ? answer(picture) : answer;
  }

  const server = createServer((request, response) => {
    answerTo(request).then(
      (answer) => send(response, answer),
      () => response.destroy(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  standIn.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return standIn;
}

function send(response: ServerResponse, answer: Answer): void {
  if (answer === 'silent') return;
  if (answer === 'dead') response.destroy();
  else if (typeof answer === 'number')
    send(response, json(200, { prediction: answer >= 0.5 ? 'failure' : 'success', defect_score: answer }));
  else response.writeHead(answer.status, answer.headers).end(answer.body);
}
