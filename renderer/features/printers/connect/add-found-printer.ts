import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { type CommandClient, newKey } from '../../../store/commands/command-client.ts';
import { formatOutcome } from '../../../store/commands/format-outcome.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import type { Answer, RequestClient } from '../../../store/request-client.ts';
import { describePrinter } from '../new-printer.ts';

type Clients = RequestClient & Readonly<{ commandClient: Pick<CommandClient, 'send'> }>;

/**
 * Returns a function that asks a found printer who it is, adds it and connects it. One that does not answer is not added.
 * Trying an address again repeats its command with the same key, so that no printer is added twice.
 */
export function createPrinterAdder({ request, ask, commandClient }: Clients) {
  const sent = new Map<string, Readonly<{ key: string; command: CommandInput }>>();
  return async (translator: Translator, found: DiscoveredPrinter, secret: string): Promise<Answer> => {
    const { kind, url, serial } = found;
    const { name: brand, fields } = MANIFESTS[kind];
    const connection = {
      kind,
      url,
      ...(secret !== '' && { secret }),
      ...(fields.serial && serial && { serial }),
    };
    const tested = await request('testConnection', { connection }).catch(() => null);
    if (tested === null) return { ok: false, message: translator.t('account.unreachable') };
    if (!tested.ok)
      return {
        ok: false,
        message: formatPrinterProblem(translator, tested.problem),
        code: tested.problem.code,
      };

    const { info } = tested;
    const others = [...useReplica.getState().tables.printers.values()];
    const blank = { name: '', maker: '', model: '' };
    const attempt = sent.get(url) ?? {
      key: newKey(),
      command: {
        type: 'printer.create',
        ...describePrinter(blank, brand, { ...info, name: info.name || found.name }, others),
        ...(info.nozzleUm && { nozzlesUm: [info.nozzleUm] }),
        ...(info.slots && { slots: info.slots }),
      },
    };
    const outcome = await commandClient.send(attempt.command, attempt.key);
    if (outcome.kind === 'accepted' || outcome.kind === 'unknown') sent.set(url, attempt);
    if (outcome.kind !== 'accepted') return { ok: false, message: formatOutcome(translator, outcome) };
    const answer = await ask('setConnection', { printer: outcome.id, connection });
    return answer.ok
      ? answer
      : { ok: false, message: translator.t('connect.notSaved', { reason: answer.message }) };
  };
}
