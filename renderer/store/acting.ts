/** Runs a button's command and shows any failure next to it. */
import type { CommandInput } from '../../shared/domain/commands.ts';
import type { Words } from '../../shared/words/words.ts';
import { outcomeWords } from '../view/outcome.ts';
import type { Commander, Outcome } from './commander.ts';
import { clearMessage, noticesFromNow, useDesk } from './desk.ts';
import { dismissNotice } from './notices.ts';
import type { Unanswered } from './unanswered.ts';

type Acting = Readonly<{
  commander: Commander;
  words: Words;
  unanswered: Pick<Unanswered, 'put' | 'remove'>;
}>;

/** The scope shown above every screen, shared by unrelated notices. */
const PAGE = 'page';

/** Sends the command and shows any failure at `scope`. Resolves with the outcome; never rejects. */
export async function actAt(
  { commander, words, unanswered }: Acting,
  command: CommandInput,
  scope: string,
  key: string,
): Promise<Outcome> {
  const said = useDesk.getState().notices[scope];
  // A new command on a record supersedes its unconfirmed one.
  if (scope === PAGE && said?.doubt?.key !== key) clearMessage(scope);
  else dismissNotice(scope, key, unanswered);
  unanswered.put(key, command);
  const say = noticesFromNow();
  const outcome = await commander.send(command, key);
  if (outcome.kind !== 'unknown') unanswered.remove(key);
  if (outcome.kind !== 'accepted')
    say(scope, {
      text: outcomeWords(words, outcome),
      doubt: outcome.kind === 'unknown' ? { key, command } : null,
    });
  return outcome;
}
