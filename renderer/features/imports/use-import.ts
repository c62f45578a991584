import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { FileKind, ImportOptions, ImportPreview } from '#shared/contract/import-export.ts';
import { openQuestions } from '#shared/domain/orders/questions.ts';
import { routeHref } from '../../shell/route.ts';
import { newKey } from '../../store/commands/command-client.ts';
import {
  closeDialog,
  createShopNotifier,
  openDialog,
  saveDraft,
  type UnconfirmedCommand,
  useUiStore,
} from '../../store/ui-store.ts';
import { formatDraftWarning } from '../../components/forms/draft-warning.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { saveDraftFile, loadDraftFile } from '../../store/drafts/draft-files.ts';
import { closeForm } from '../../store/drafts/close-form.ts';
import { useIsConnected, useReplica } from '../../store/replica/replica-store.ts';
import { formatOutcome } from '../../store/commands/format-outcome.ts';
import {
  afterLoad,
  afterPreview,
  afterFileLost,
  type SelectedFile,
  afterSend,
  commandOf,
  draftOf,
  hasMoreParts,
  isReady,
  mayStoreFile,
  type ImportStep,
} from './import-steps.ts';
import { openListings } from '../products/listings/open-listings.ts';
import { useClients } from '../../store/clients.ts';

export type ImportController = Readonly<{
  step: ImportStep;
  /** Previews a file. */
  choose: (file: File) => void;
  /** Previews the file again as another kind. */
  setKind: (kind: FileKind) => void;
  /** Previews the file again with another column mapping or format. */
  setOptions: (options: ImportOptions) => void;
  /** Submits the import, or retries an unconfirmed one. */
  send: () => void;
  close: () => void;
}>;

/**
 * Drives an import from file selection to outcome. The file (see `mayStoreFile`), command and idempotency key are persisted until
 * the dialog closes, so an import resumes after a crash and is applied at most once.
 */
export function useImport(): ImportController {
  const { files, commandClient } = useClients();
  const [{ dialog, draft, draftId }] = useState(() => useUiStore.getState());
  const unconfirmed = useRef<UnconfirmedCommand | null>(draft?.unconfirmed ?? null);
  /** The import may have been applied, and it is too late to check. */
  const lost = useRef(draft?.lost === true);
  const translator = useTranslator();
  const [step, setStep] = useState<ImportStep>(() => afterLoad(translator, draft));
  const connected = useIsConnected();
  /** Used to discard the results of superseded previews. */
  const latestPreviewId = useRef(0);
  /** Previews run one at a time, because arrow keys in a list request one for each option. */
  const runningPreview = useRef<Promise<unknown>>(null);

  const preview = async (chosen: SelectedFile, reason: string | null = null, planned?: ImportPreview) => {
    if (chosen.file === null) return;
    const nextDraft = {
      values: draftOf(chosen),
      unconfirmed: null,
      ...(lost.current && { lost: true as const }),
    };
    const message = reason ?? formatDraftWarning(translator, nextDraft);
    saveDraft(nextDraft);
    const storedAs = useUiStore.getState().draftId;
    const previewId = ++latestPreviewId.current;
    setStep({ step: 'looking', chosen, planned });
    await runningPreview.current;
    if (previewId !== latestPreviewId.current) return;
    const request = files.preview(chosen.file, chosen.kind, chosen.options);
    runningPreview.current = request;
    const result = await request;
    if (previewId !== latestPreviewId.current) return;
    if (result.ok && result.planned.listings?.length) {
      if (useUiStore.getState().dialog === dialog) openListings(result.planned.listings);
      return;
    }
    // A restored file stays as it is if the workstation did not answer.
    if (result.ok) await saveDraftFile(storedAs, mayStoreFile(result.planned) ? chosen.file : null);
    if (previewId === latestPreviewId.current) setStep(afterPreview(translator, chosen, result, message));
  };

  const resume = useEffectEvent((file: File | null) => {
    // Another file has been selected in the meantime.
    if (latestPreviewId.current > 0 || step.chosen === null || step.chosen.file !== null) return;
    const chosen = { ...step.chosen, file, restored: true } as const;
    if (step.step !== 'looking') setStep({ ...step, chosen });
    else if (file?.name !== chosen.name)
      setStep(afterFileLost(translator, chosen, formatDraftWarning(translator, draft)));
    else void preview(chosen);
  });
  useEffect(() => {
    let cancelled = false;
    // The preview needs a connection to the workstation.
    if (draftId !== null && connected)
      void loadDraftFile(draftId).then((file) => {
        if (!cancelled) resume(file);
      });
    return () => {
      cancelled = true;
    };
  }, [draftId, connected]);

  const formatNotice = ({ name }: SelectedFile, outcome: Parameters<typeof formatOutcome>[1]) =>
    translator.t('imports.notice', { file: name, detail: formatOutcome(translator, outcome) });

  const send = async (chosen: SelectedFile, planned: ImportPreview | null, attempt: UnconfirmedCommand) => {
    unconfirmed.current = attempt;
    saveDraft({ values: draftOf(chosen), unconfirmed: attempt });
    setStep({ step: 'sending', chosen, planned });
    const notify = createShopNotifier();
    const outcome = await commandClient.send(attempt.command, attempt.key);
    if (useUiStore.getState().dialog !== dialog) {
      if (outcome.kind !== 'accepted')
        notify('page', {
          text: formatNotice(chosen, outcome),
          unconfirmed: outcome.kind === 'unknown' ? attempt : null,
        });
      return;
    }
    if (outcome.kind !== 'unknown') {
      unconfirmed.current = null;
      lost.current = false;
      saveDraft({ values: outcome.kind === 'accepted' ? {} : draftOf(chosen), unconfirmed: null });
    }
    if (outcome.kind === 'accepted' && hasMoreParts(chosen, planned)) {
      if (chosen.file === null) setStep(afterFileLost(translator, chosen, null));
      else await preview(chosen);
      return;
    }
    // Orders come daily, and their list shows the result. What they wait for is asked at once.
    if (outcome.kind === 'accepted' && planned?.kind === 'orders') {
      closeDialog();
      location.hash = routeHref('orders');
      if (openQuestions(useReplica.getState().tables).length > 0) openDialog({ form: 'orders.answer' });
      return;
    }
    const next = afterSend(translator, chosen, planned, outcome);
    setStep(next);
    // The plan is stale (a concurrent change) or was lost in a reload, so compute a new one.
    if ((next.step === 'looked' && outcome.kind === 'refused') || next.step === 'choose')
      await preview({ ...chosen, kind: planned?.kind ?? chosen.kind }, next.notice);
  };

  return {
    step,
    choose(file) {
      lost.current = false;
      void preview({ name: file.name, file, kind: null });
      void saveDraftFile(useUiStore.getState().draftId, null);
    },
    setKind: (kind) => {
      if (step.step === 'looked' || step.step === 'looking')
        void preview(
          {
            ...step.chosen,
            kind,
            options:
              step.chosen.options?.sheet === undefined ? undefined : { sheet: step.chosen.options.sheet },
          },
          null,
          step.planned,
        );
    },
    setOptions: (options) => {
      if (step.step !== 'looked' && step.step !== 'looking') return;
      // A mapping is for this kind, so only another sheet has its kind detected again.
      const isSameSheet = options.sheet === step.chosen.options?.sheet;
      const kind = isSameSheet ? (step.chosen.kind ?? step.planned?.kind ?? null) : null;
      void preview({ ...step.chosen, kind, options }, null, step.planned);
    },
    send: () => {
      if (step.step === 'unconfirmed' && unconfirmed.current !== null)
        void send(step.chosen, null, unconfirmed.current);
      else if (isReady(step)) {
        const { chosen, planned } = step;
        // Saved in the draft so that, after a crash, we know that more parts remain.
        const kind = planned.left === undefined ? chosen.kind : planned.kind;
        void send({ ...chosen, kind }, planned, { key: newKey(), command: commandOf(planned) });
      }
    },
    close() {
      if (step.step === 'unconfirmed')
        closeForm(unconfirmed.current, formatNotice(step.chosen, { kind: 'unknown' }));
      else closeDialog();
    },
  };
}
