import { useState } from 'react';
import { newKey } from '../../../store/commands/command-client.ts';
import {
  createShopNotifier,
  saveDraft,
  type UnconfirmedCommand,
  useUiStore,
} from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { formatOutcome } from '../../../store/commands/format-outcome.ts';
import { fromDraftValues, goToSpool, toDraftValues, type Weighing } from '../weighing-state.ts';
import { formatIssue } from '../../../components/forms/format-issue.ts';
import { formatDraftWarning } from '../../../components/forms/draft-warning.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useClients } from '../../../store/clients.ts';
import { weighingQuestion } from './weight-question.ts';

export type WeighingController = Readonly<{
  weighing: Weighing;
  busy: boolean;
  /** A command with an unknown outcome, to be retried with the same key. */
  unconfirmed: UnconfirmedCommand | null;
  /** Validation or command error. */
  errorMessage: string | null;
  /** Asks about a weight that is probably a slip. Saving it again answers yes. */
  question: string | null;
  /** Confirmation of the last saved weight. */
  saved: string;
  setWeight: (weight: string) => void;
  setWithReel: (withReel: boolean) => void;
  save: () => void;
  skip: () => void;
  back: () => void;
}>;

/**
 * State for weighing spools one by one. Input is kept until the shop accepts it, across refusals, read-only
 * periods and reloads.
 */
export function useWeighing(ids: readonly string[]): WeighingController {
  const { commandClient } = useClients();
  const translator = useTranslator();
  const { t } = translator;
  const { spoolWeight } = useSchemas();
  const [{ dialog, draft }] = useState(() => useUiStore.getState());
  const [weighing, setWeighing] = useState(() => fromDraftValues(draft?.values ?? {}));
  const [unconfirmed, setUnconfirmed] = useState<UnconfirmedCommand | null>(draft?.unconfirmed ?? null);
  const [busy, setBusy] = useState(false);
  const [errorMessage, setErrorMessage] = useState<string | null>(() =>
    formatDraftWarning(translator, draft),
  );
  const [saved, setSaved] = useState('');
  const [question, setQuestion] = useState<string | null>(null);

  const update = (next: Weighing, nextUnconfirmed: UnconfirmedCommand | null = null) => {
    setWeighing(next);
    setQuestion(null);
    setUnconfirmed(nextUnconfirmed);
    saveDraft({ values: toDraftValues(next), unconfirmed: nextUnconfirmed });
  };

  /** Ignores input while saving, since it would be lost on advancing to the next spool. */
  const change = (typed: Partial<Pick<Weighing, 'weight' | 'withReel'>>) => {
    if (!busy) update({ ...weighing, ...typed });
  };

  const send = async (id: string, attempt: UnconfirmedCommand) => {
    setBusy(true);
    setErrorMessage(null);
    saveDraft({ values: toDraftValues(weighing), unconfirmed: attempt });
    const notify = createShopNotifier();
    const outcome = await commandClient.send(attempt.command, attempt.key);
    setBusy(false);
    const isOpen = useUiStore.getState().dialog === dialog;
    if (outcome.kind === 'accepted') {
      if (!isOpen) return;
      const left = useReplica.getState().tables.spools.get(id)?.remainingMg ?? 0;
      setSaved(t('filament.weighing.saved', { spool: id, left: translator.grams(left) }));
      update(goToSpool(weighing, weighing.at + 1, weighing.weighed + 1));
      return;
    }
    const text = formatOutcome(translator, outcome);
    const nextUnconfirmed = outcome.kind === 'unknown' ? attempt : null;
    if (!isOpen) {
      notify('page', {
        text: `${t('filament.spool.weighIt', { spool: id })}: ${text}`,
        unconfirmed: nextUnconfirmed,
      });
      return;
    }
    setErrorMessage(text);
    update(weighing, nextUnconfirmed);
  };

  const save = () => {
    const id = ids[weighing.at];
    if (busy || id === undefined) return;
    if (unconfirmed !== null) {
      void send(id, unconfirmed);
      return;
    }
    const { data: mg, error } = spoolWeight.safeParse(weighing.weight);
    if (mg === undefined) {
      const [issue] = error.issues;
      setErrorMessage(issue ? formatIssue(translator, issue, 'remainingMg') : null);
      return;
    }
    const weight = weighing.withReel ? { grossMg: mg } : { remainingMg: mg };
    const { spools, filaments } = useReplica.getState().tables;
    const spool = spools.get(id);
    const reelMg = spool?.emptyReelMg ?? filaments.get(spool?.filament)?.emptyReelMg ?? null;
    const doubt = spool ? weighingQuestion(translator, spool, weight, reelMg) : null;
    if (doubt !== null && question === null) {
      setErrorMessage(null);
      setQuestion(doubt);
      return;
    }
    void send(id, { key: newKey(), command: { type: 'spool.weigh', id, ...weight } });
  };

  /** Moves to another spool without saving this one. */
  const jumpTo = (at: number) => {
    if (busy) return;
    setErrorMessage(null);
    update(goToSpool(weighing, at));
  };

  return {
    weighing,
    busy,
    unconfirmed,
    errorMessage,
    question,
    saved,
    setWeight: (weight) => change({ weight }),
    setWithReel: (withReel) => change({ withReel }),
    save,
    skip: () => jumpTo(weighing.at + 1),
    back: () => jumpTo(weighing.at - 1),
  };
}
