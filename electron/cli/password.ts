/** Reads passwords and keys. They are never arguments, because other users can read a command line. */
import { Writable } from 'node:stream';
import type { ZodType } from 'zod';
import { BackupOptions, MIN_PASSPHRASE_LENGTH } from '#shared/contract/backups.ts';
import { MAX_PASSWORD_LENGTH, MIN_PASSWORD_LENGTH, Password } from '#shared/contract/access.ts';
import { UsageError } from '../platform/flags.ts';
import { CliError } from './errors.ts';
import { createPrompter } from './menu.ts';

function openHiddenPrompt(
  stdin: NodeJS.ReadableStream & { isTTY?: boolean },
  stderr: NodeJS.WritableStream,
  interruption: AbortController,
) {
  const muted = Object.assign(new Writable({ write: (_chunk, _encoding, done) => done() }), { isTTY: true });
  const prompter = createPrompter(stdin, muted, interruption.signal, () => interruption.abort());
  const ask = async (question: string) => {
    if (prompter.interactive) stderr.write(question);
    const answer = await prompter.ask('');
    if (prompter.interactive) stderr.write('\n');
    if (interruption.signal.aborted) throw new CliError('interrupted', 'Interrupted.');
    return answer ?? '';
  };
  return { prompter, ask };
}

type Terminal = Parameters<typeof openHiddenPrompt>;

/** Asks for a printer's key without echo, or takes the first line of a pipe. */
export function readSecret(...terminal: Terminal): Promise<string> {
  const { prompter, ask } = openHiddenPrompt(...terminal);
  return ask('API key, password or access code: ').finally(() => prompter.close());
}

/** Like `readSecret`, for the passphrase of an existing backup. */
export function readPassphrase(...terminal: Terminal): Promise<string> {
  const { prompter, ask } = openHiddenPrompt(...terminal);
  return ask('Passphrase: ').finally(() => prompter.close());
}

/** Like `readSecret`, for an invitation. */
export function readInvitation(...terminal: Terminal): Promise<string> {
  const { prompter, ask } = openHiddenPrompt(...terminal);
  return ask('Paste the invitation (it stays hidden) and press Enter: ').finally(() => prompter.close());
}

export const readNewPassword = (...terminal: Terminal): Promise<string> =>
  readNew('password', Password, `${MIN_PASSWORD_LENGTH} to ${MAX_PASSWORD_LENGTH}`, terminal);

export const readNewPassphrase = (...terminal: Terminal): Promise<string> =>
  readNew('passphrase', BackupOptions.shape.passphrase, `at least ${MIN_PASSPHRASE_LENGTH}`, terminal);

/** Asks twice at a terminal, without echo, or takes the first line of a pipe. Rejects with UsageError or CliError. */
async function readNew(noun: string, schema: ZodType, length: string, terminal: Terminal): Promise<string> {
  const { prompter, ask } = openHiddenPrompt(...terminal);
  try {
    const answer = await ask(`New ${noun}: `);
    if (!schema.safeParse(answer).success)
      throw new UsageError(`The ${noun} must have ${length} characters.`);
    if (prompter.interactive && (await ask(`Repeat the ${noun}: `)) !== answer)
      throw new UsageError(`The ${noun}s do not match.`);
    return answer;
  } finally {
    prompter.close();
  }
}
