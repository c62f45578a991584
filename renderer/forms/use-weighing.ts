import { useState } from 'react';
import { newKey } from '../store/commander.ts';
import { useCommander } from '../store/commander-context.ts';
import { keepDraft, noticesFromNow, useDesk } from '../store/desk.ts';
import type { Doubt } from '../store/desk.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { outcomeWords } from '../view/outcome.ts';
import { asTexts, fromTexts, goTo } from '../view/weighing.ts';
import type { Weighing } from '../view/weighing.ts';
import { issueWords } from './issue-words.ts';
import { saidAtFirst } from './said-at-first.ts';
import { useSchemas } from './use-schemas.ts';

export type WeighingHere = Readonly<{
  weighing: Weighing;
  busy: boolean;
  /** A command with an unknown outcome, to be retried with the same key. */
  doubt: Doubt | null;
  /** Validation or command error. */
  said: string | null;
  /** Confirmation of the last saved weight. */
  saved: string;
  type: (weight: string) => void;
  weighWithReel: (withReel: boolean) => void;
  save: () => void;
  skip: () => void;
  back: () => void;
}>;

/**
 * State for weighing spools one by one. Input is kept until the shop accepts it, across refusals, read-only
 * periods and reloads.
 */
export function useWeighing(ids: readonly string[]): WeighingHere {
  const commander = useCommander();
  const words = useWords();
  const { t } = words;
  const { spoolWeight } = useSchemas();
  const [{ dialog, draft }] = useState(() => useDesk.getState());
  const [weighing, setWeighing] = useState(() => fromTexts(draft?.values ?? {}));
  const [doubt, setDoubt] = useState<Doubt | null>(draft?.doubt ?? null);
  const [busy, setBusy] = useState(false);
  const [said, setSaid] = useState<string | null>(() => saidAtFirst(words, draft));
  const [saved, setSaved] = useState('');

  const go = (next: Weighing, doubted: Doubt | null = null) => {
    setWeighing(next);
    setDoubt(doubted);
    keepDraft({ values: asTexts(next), doubt: doubted });
  };

  /** Ignores input while saving, since it would be lost on advancing to the next spool. */
  const change = (typed: Partial<Pick<Weighing, 'weight' | 'withReel'>>) => {
    if (!busy) go({ ...weighing, ...typed });
  };

  const send = async (id: string, tried: Doubt) => {
    setBusy(true);
    setSaid(null);
    keepDraft({ values: asTexts(weighing), doubt: tried });
    const say = noticesFromNow();
    const outcome = await commander.send(tried.command, tried.key);
    setBusy(false);
    const isOpen = useDesk.getState().dialog === dialog;
    if (outcome.kind === 'accepted') {
      if (!isOpen) return;
      const left = useReplica.getState().tables.spools.get(id)?.remainingMg ?? 0;
      setSaved(t('filament.weighing.saved', { id, left: words.grams(left) }));
      go(goTo(weighing, weighing.at + 1, weighing.weighed + 1));
      return;
    }
    const text = outcomeWords(words, outcome);
    const doubted = outcome.kind === 'unknown' ? tried : null;
    if (!isOpen) {
      say('page', { text: `${t('filament.spool.weighIt', { id })}: ${text}`, doubt: doubted });
      return;
    }
    setSaid(text);
    go(weighing, doubted);
  };

  const save = () => {
    const id = ids[weighing.at];
    if (busy || id === undefined) return;
    if (doubt !== null) {
      void send(id, doubt);
      return;
    }
    const { data: mg, error } = spoolWeight.safeParse(weighing.weight);
    if (mg === undefined) {
      const label = t(weighing.withReel ? 'filament.weighing.gross' : 'filament.weighing.net');
      const [issue] = error.issues;
      setSaid(issue ? issueWords(words, issue, label, 'remainingMg') : null);
      return;
    }
    const weight = weighing.withReel ? { grossMg: mg } : { remainingMg: mg };
    void send(id, { key: newKey(), command: { type: 'spool.weigh', id, ...weight } });
  };

  /** Moves to another spool without saving this one. */
  const leave = (at: number) => {
    if (busy) return;
    setSaid(null);
    go(goTo(weighing, at));
  };

  return {
    weighing,
    busy,
    doubt,
    said,
    saved,
    type: (weight) => change({ weight }),
    weighWithReel: (withReel) => change({ withReel }),
    save,
    skip: () => leave(weighing.at + 1),
    back: () => leave(weighing.at - 1),
  };
}
