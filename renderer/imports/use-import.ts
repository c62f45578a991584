import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { FileKind, Planned } from '../../shared/contract/files.ts';
import { newKey } from '../store/commander.ts';
import { useCommander } from '../store/commander-context.ts';
import { closeDialog, keepDraft, noticesFromNow, useDesk } from '../store/desk.ts';
import { saidAtFirst } from '../forms/said-at-first.ts';
import { useWords } from '../store/language.ts';
import type { Doubt } from '../store/desk.ts';
import { useFiles } from '../store/files.ts';
import { keepFile, keptFile } from '../store/kept-file.ts';
import { leaveForm } from '../store/leave-form.ts';
import { useReplica } from '../store/replica.ts';
import { outcomeWords } from '../view/outcome.ts';
import {
  afterLoad,
  afterLook,
  afterLoss,
  type Chosen,
  afterSend,
  commandOf,
  draftOf,
  goesOn,
  isReady,
  type Step,
} from './import-steps.ts';

export type Import = Readonly<{
  step: Step;
  /** Previews a file. */
  choose: (file: File) => void;
  /** Previews the file again as another kind. */
  takeAs: (kind: FileKind) => void;
  /** Submits the import, or retries an unconfirmed one. */
  send: () => void;
  close: () => void;
}>;

/**
 * Drives an import from file selection to outcome. The file, command and idempotency key are persisted until
 * the dialog closes, so an import resumes after a crash and is applied at most once.
 */
export function useImport(): Import {
  const files = useFiles();
  const commander = useCommander();
  const [{ dialog, draft, draftId }] = useState(() => useDesk.getState());
  const doubt = useRef<Doubt | null>(draft?.doubt ?? null);
  /** The import may have been applied, and it is too late to check. */
  const lost = useRef(draft?.lost === true);
  const words = useWords();
  const [step, setStep] = useState<Step>(() => afterLoad(words, draft));
  const connected = useReplica(({ connection }) => connection === 'connected');
  /** Used to discard the results of superseded previews. */
  const looks = useRef(0);

  const look = async (chosen: Chosen, why: string | null = null) => {
    if (chosen.file === null) return;
    const kept = { values: draftOf(chosen), doubt: null, ...(lost.current && { lost: true as const }) };
    const said = why ?? saidAtFirst(words, kept);
    keepDraft(kept);
    const own = ++looks.current;
    setStep({ step: 'looking', chosen });
    const looked = await files.look(chosen.file, chosen.kind);
    if (own === looks.current) setStep(afterLook(words, chosen, looked, said));
  };

  const goOn = useEffectEvent((file: File | null) => {
    // Another file has been selected in the meantime.
    if (looks.current > 0 || step.chosen === null || step.chosen.file !== null) return;
    const chosen = { ...step.chosen, file, kept: true } as const;
    if (step.step !== 'looking') setStep({ ...step, chosen });
    else if (file?.name !== chosen.name) setStep(afterLoss(words, chosen, saidAtFirst(words, draft)));
    else void look(chosen);
  });
  useEffect(() => {
    let isOver = false;
    // The preview needs a connection to the workstation.
    if (draftId !== null && connected)
      void keptFile(draftId).then((file) => {
        if (!isOver) goOn(file);
      });
    return () => {
      isOver = true;
    };
  }, [draftId, connected]);

  const told = ({ name }: Chosen, outcome: Parameters<typeof outcomeWords>[1]) =>
    words.t('imports.notice', { file: name, what: outcomeWords(words, outcome) });

  const send = async (chosen: Chosen, planned: Planned | null, tried: Doubt) => {
    doubt.current = tried;
    keepDraft({ values: draftOf(chosen), doubt: tried });
    setStep({ step: 'sending', chosen, planned });
    const say = noticesFromNow();
    const outcome = await commander.send(tried.command, tried.key);
    if (useDesk.getState().dialog !== dialog) {
      if (outcome.kind !== 'accepted')
        say('page', {
          text: told(chosen, outcome),
          doubt: outcome.kind === 'unknown' ? tried : null,
        });
      return;
    }
    if (outcome.kind !== 'unknown') {
      doubt.current = null;
      lost.current = false;
      keepDraft({ values: outcome.kind === 'accepted' ? {} : draftOf(chosen), doubt: null });
    }
    if (outcome.kind === 'accepted' && goesOn(chosen, planned)) {
      if (chosen.file === null) setStep(afterLoss(words, chosen, null));
      else await look(chosen);
      return;
    }
    const next = afterSend(words, chosen, planned, outcome);
    setStep(next);
    // The plan is stale (a concurrent change) or was lost in a reload, so compute a new one.
    if ((next.step === 'looked' && outcome.kind === 'refused') || next.step === 'choose')
      await look({ ...chosen, kind: planned?.kind ?? chosen.kind }, next.said);
  };

  return {
    step,
    choose(file) {
      lost.current = false;
      void look({ name: file.name, file, kind: null });
      void keepFile(useDesk.getState().draftId, file);
    },
    takeAs: (kind) => {
      if (step.step === 'looked') void look({ ...step.chosen, kind });
    },
    send: () => {
      if (step.step === 'doubt' && doubt.current !== null) void send(step.chosen, null, doubt.current);
      else if (isReady(step)) {
        const { chosen, planned } = step;
        // Saved in the draft so that, after a crash, we know that more parts remain.
        const kind = planned.left === undefined ? chosen.kind : planned.kind;
        void send({ ...chosen, kind }, planned, { key: newKey(), command: commandOf(planned) });
      }
    },
    close() {
      if (step.step === 'doubt') leaveForm(doubt.current, told(step.chosen, { kind: 'unknown' }));
      else closeDialog();
    },
  };
}
