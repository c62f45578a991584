import { useId, useState } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { FormProvider } from 'react-hook-form';
import type { z } from 'zod';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { sentence } from '../../shared/contract/words.ts';
import { BusyButton } from '../parts/busy-button.tsx';
import { FormHealth } from '../parts/form-health.tsx';
import { FormSaid } from '../parts/form-said.tsx';
import { Modal } from '../parts/modal.tsx';
import { newKey } from '../store/commander.ts';
import type { Outcome } from '../store/commander.ts';
import { useCommander } from '../store/commander-context.ts';
import { useWords } from '../store/language.ts';
import { closeDialog, keepDraft, noticesFromNow, useDesk } from '../store/desk.ts';
import type { Doubt, setNotice } from '../store/desk.ts';
import { leaveForm } from '../store/leave-form.ts';
import { outcomeWords } from '../view/outcome.ts';
import { REFUSED } from './fields.tsx';
import { Unfinished } from './unfinished.tsx';
import { useKeptForm } from './kept-form.ts';
import { refusedField, refusedPart } from './refused-field.ts';
import type { Values } from './resolver.ts';
import { changedMeanwhile, Meanwhile } from './meanwhile.ts';
import { saidAtFirst } from './said-at-first.ts';

type CommandFormProps<Body> = Readonly<{
  title: string;
  description?: string;
  /** Label of the submit button. */
  submit: string;
  /** Whether the action is destructive. */
  danger?: boolean;
  schema: z.ZodType<Body>;
  /** Initial values. The keys also define the form's field names. */
  defaults: Values;
  /** The form edits a record that may change concurrently; `defaults` must track its current values. */
  edits?: boolean;
  /** Builds the command from the validated body. `changed` reports whether a field was edited. */
  command: (body: Body, changed: (field: string) => boolean) => CommandInput;
  children?: ReactNode;
}>;

const NOTHING: Values = {};

/**
 * Blocks input while the command is in flight, since it would be lost when the dialog closes. `disabled`
 * would drop the focus.
 */
const HELD: ComponentProps<'fieldset'> = {
  'aria-busy': true,
  onBeforeInput: (event) => event.preventDefault(),
  onKeyDown: (event) => {
    if (event.key !== 'Tab' && event.key !== 'Escape') event.preventDefault();
  },
};

/**
 * A dialog that submits its fields as a command. It keeps its input until the command is accepted, across
 * refusals, read-only periods, reloads and crashes. If the outcome is unknown, it retries with the same
 * idempotency key.
 */
export function CommandForm<Body>(props: CommandFormProps<Body>) {
  const { title, description, submit, danger = false, edits = false, schema, command, children } = props;
  const commander = useCommander();
  const words = useWords();
  const { t } = words;
  const footId = useId();
  const { form, defaults, draft, typed } = useKeptForm(schema, props.defaults);
  const [dialog] = useState(() => useDesk.getState().dialog);
  const [doubt, setDoubt] = useState<Doubt | null>(draft?.doubt ?? null);
  const [busy, setBusy] = useState(false);
  const [said, setSaid] = useState<string | null>(saidAtFirst(words, draft));
  const { getValues, setError } = form;

  /** The user may have closed this dialog and opened another while the command was in flight. */
  const isOpen = () => useDesk.getState().dialog === dialog;

  const told = (outcome: Exclude<Outcome, { kind: 'accepted' }>) =>
    words.t('forms.outcome', { title, outcome: outcomeWords(words, outcome) });
  // A command in flight reports its own outcome.
  const close = () => leaveForm(busy ? null : doubt, told({ kind: 'unknown' }));

  const show = (outcome: Exclude<Outcome, { kind: 'accepted' }>, tried: Doubt, say: typeof setNotice) => {
    const next = outcome.kind === 'unknown' ? tried : null;
    if (!isOpen()) {
      say('page', { text: told(outcome), doubt: next });
      return;
    }
    setDoubt(next);
    keepDraft({ values: typed(), doubt: next });
    if (outcome.kind !== 'refused') {
      setSaid(outcomeWords(words, outcome));
      return;
    }
    const refusal = refusedPart(outcome.refusal);
    const field = refusedField(refusal, new Set(Object.keys(defaults)));
    if (field === null) setSaid(sentence(words, refusal));
    else setError(field, { type: REFUSED, message: sentence(words, refusal) }, { shouldFocus: true });
  };

  const send = async (tried: Doubt) => {
    setBusy(true);
    setSaid(null);
    // After a reload the page must retry with this key instead of sending a new command.
    keepDraft({ values: typed(), doubt: tried });
    const say = noticesFromNow();
    const outcome = await commander.send(tried.command, tried.key);
    setBusy(false);
    if (outcome.kind !== 'accepted') show(outcome, tried, say);
    else if (isOpen()) closeDialog();
  };

  const onValid = (body: Body) =>
    send({ key: newKey(), command: command(body, (field) => getValues(field) !== defaults[field]) });

  return (
    <Modal title={title} {...(description === undefined ? {} : { description })} onClose={close}>
      <FormProvider {...form}>
        <form
          noValidate
          aria-describedby={footId}
          onSubmit={(event) => {
            event.preventDefault();
            if (busy) return;
            if (doubt) void send(doubt);
            else void form.handleSubmit(onValid)(event);
          }}
        >
          {children !== undefined && <Unfinished />}
          {children !== undefined && (
            <fieldset className="fields" disabled={doubt !== null} {...(busy ? HELD : {})}>
              <Meanwhile
                value={
                  edits && !busy && doubt === null ? changedMeanwhile(defaults, props.defaults) : NOTHING
                }
              >
                {children}
              </Meanwhile>
            </fieldset>
          )}
          <FormHealth fields={children !== undefined} />
          <FormSaid id={footId} sentence={said} />
          <footer className="modal-foot">
            <button type="button" className="button" onClick={close}>
              {t(doubt ? 'forms.close' : danger ? 'forms.keep' : 'forms.cancel')}
            </button>
            <BusyButton type="submit" kind={danger ? 'danger' : 'primary'} busy={busy}>
              {doubt ? t('forms.checkAgain') : submit}
            </BusyButton>
          </footer>
        </form>
      </FormProvider>
    </Modal>
  );
}
