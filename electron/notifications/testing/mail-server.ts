import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';

/** Records emails until the test ends. It knows no address that starts with `nobody`, and stops at `limit` as Gmail does. */
export async function startMailServer() {
  const inbox = { url: '', limit: Infinity, mails: [] as { to: string[]; text: string }[] };
  const server = createServer({ noDelay: true }, (socket) => {
    const to: string[] = [];
    let text: string | null = null;
    const answer = (line: string): string | null => {
      if (text !== null) {
        if (line === '.') {
          inbox.mails.push({ to, text });
          return '250 OK';
        }
        text += `${line}\n`;
        return null;
      }
      const recipient = /^RCPT TO:<(.*)>/.exec(line)?.[1];
      if (recipient?.startsWith('nobody')) return '550 5.1.1 No such user';
      if (recipient !== undefined) to.push(recipient);
      if (line !== 'DATA') return '250 OK';
      if (inbox.mails.length >= inbox.limit) return '550 5.4.5 Daily user sending limit exceeded.';
      text = '';
      return '354 Go ahead';
    };
    socket.write('220 Ready\r\n');
    createInterface(socket)
      .on('error', () => socket.destroy())
      .on('line', (line) => {
        const reply = answer(line);
        if (reply !== null) socket.write(`${reply}\r\n`);
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  inbox.url = `smtp://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return inbox;
}
