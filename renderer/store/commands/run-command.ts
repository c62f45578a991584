/** Runs a button's command and shows any failure next to it. */
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { formatOutcome } from './format-outcome.ts';
import type { CommandClient, Outcome } from './command-client.ts';
import { clearMessage, createShopNotifier, useUiStore } from '../ui-store.ts';
import { dismissNotice } from './dismiss-notice.ts';
import type { UnconfirmedStorage } from './unconfirmed-commands.ts';

type RunCommandDeps = Readonly<{
  commandClient: CommandClient;
  translator: Translator;
  unconfirmedStorage: Pick<UnconfirmedStorage, 'put' | 'remove'>;
}>;

/** The scope shown above every screen, shared by unrelated notices. */
const PAGE_SCOPE = 'page';

/** Sends the command and shows any failure at `scope`. Resolves with the outcome; never rejects. */
export async function runCommand(
  { commandClient, translator, unconfirmedStorage }: RunCommandDeps,
  command: CommandInput,
  scope: string,
  key: string,
): Promise<Outcome> {
  const current = useUiStore.getState().notices[scope];
  // A new command on a record supersedes its unconfirmed one.
  if (scope === PAGE_SCOPE && current?.unconfirmed?.key !== key) clearMessage(scope);
  else dismissNotice(scope, key, unconfirmedStorage);
  unconfirmedStorage.put(key, command);
  const notify = createShopNotifier();
  const outcome = await commandClient.send(command, key);
  if (outcome.kind !== 'unknown') unconfirmedStorage.remove(key);
  if (outcome.kind !== 'accepted')
    notify(scope, {
      text: formatOutcome(translator, outcome),
      unconfirmed: outcome.kind === 'unknown' ? { key, command } : null,
    });
  return outcome;
}
