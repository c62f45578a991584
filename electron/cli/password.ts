/** Reads a new password. It is never an argument, because other users can read a command line. */
import { Writable } from 'node:stream';
import { MAX_PASSWORD_LENGTH, MIN_PASSWORD_LENGTH, Password } from '../../shared/contract/access.ts';
import { UsageError } from '../platform/flags.ts';
import { CliError } from './errors.ts';
import { createPrompter } from './menu.ts';

/** Asks twice at a terminal, without echo, or takes the first line of a pipe. Rejects with UsageError or CliError. */
export async function readNewPassword(
  stdin: NodeJS.ReadableStream & { isTTY?: boolean },
  stderr: NodeJS.WritableStream,
  interruption: AbortController,
): Promise<string> {
  const muted = Object.assign(new Writable({ write: (_chunk, _encoding, done) => done() }), { isTTY: true });
  const prompter = createPrompter(stdin, muted, interruption.signal, () => interruption.abort());
  const ask = async (question: string) => {
    if (prompter.interactive) stderr.write(question);
    const answer = await prompter.ask('');
    if (prompter.interactive) stderr.write('\n');
    if (interruption.signal.aborted) throw new CliError('interrupted', 'Interrupted.');
    return answer ?? '';
  };
  try {
    const password = await ask('New password: ');
    if (!Password.safeParse(password).success)
      throw new UsageError(
        `The password must have ${MIN_PASSWORD_LENGTH} to ${MAX_PASSWORD_LENGTH} characters.`,
      );
    if (prompter.interactive && (await ask('Repeat the password: ')) !== password)
      throw new UsageError('The passwords do not match.');
    return password;
  } finally {
    prompter.close();
  }
}
