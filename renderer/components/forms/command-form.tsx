import { type ComponentProps, type ReactNode, useId, useRef, useState } from 'react';
import { FormProvider, useWatch } from 'react-hook-form';
import type { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { BusyButton } from '../busy-button.tsx';
import { FormHealth } from './form-health.tsx';
import { FormError } from './form-error.tsx';
import { CloseButton, Modal } from '../modal.tsx';
import { newKey, type Outcome } from '../../store/commands/command-client.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import {
  closeDialog,
  createShopNotifier,
  saveDraft,
  type setNotice,
  type UnconfirmedCommand,
  useUiStore,
} from '../../store/ui-store.ts';
import { closeForm } from '../../store/drafts/close-form.ts';
import { setDraftAside } from '../../store/drafts/draft-manager.ts';
import { formatOutcome } from '../../store/commands/format-outcome.ts';
import { DraftPrompt } from './draft-prompt.tsx';
import { useDraftForm } from './use-draft-form.ts';
import { refusedField, unwrapBatchRefusal } from './refused-field.ts';
import type { Values } from './resolver.ts';
import { findConcurrentEdits, ConcurrentEditsContext } from './concurrent-edits.ts';
import { formatDraftWarning } from './draft-warning.ts';
import { useClients } from '../../store/clients.ts';

type CommandFormProps<Body> = Readonly<{
  title: string;
  description?: string;
  /** Label of the submit button. */
  submit: ReactNode;
  /** Disables the submit button while it returns true. The fields must say why. */
  isBlocked?: (values: Partial<Values>) => boolean;
  /** Whether the action is destructive. */
  danger?: boolean;
  /** For a form with a table of fields. */
  wide?: boolean;
  schema: z.ZodType<Body>;
  /** Initial values. The keys also define the form's field names. */
  defaults: Values;
  /** The form edits a record that may change concurrently; `defaults` must track its current values. */
  edits?: boolean;
  /** Builds the command from the validated body. `changed` reports whether a field was edited. */
  command: (body: Body, changed: (field: string) => boolean) => CommandInput;
  /** A second button, which saves the same input in another way. */
  alternative?: Readonly<{ label: string; command: (body: Body) => CommandInput }> | undefined;
  /** What to ask about input that is valid, but probably a slip. Submitting it again answers yes. */
  question?: (body: Body, changed: (field: string) => boolean) => string | null;
  /** Handles input that must stay out of the command and the draft. Each step returns whether it succeeded. */
  followUp?: Readonly<{ validate: () => Promise<boolean>; send: (id: string) => Promise<boolean> }>;
  /** Acts on a printer before the command, which is sent only if this resolves with true. It shows its own failure. */
  before?: (body: Body) => Promise<boolean>;
  /** Acts on a printer once the command is accepted, and shows its own failure. The dialog closes either way. */
  after?: (values: Values) => Promise<unknown>;
  /** Called with the record's id when the dialog closes because the command was accepted. */
  onSaved?: (id: string, values: Values, command: CommandInput) => void;
  children?: ReactNode;
}>;

const NO_CHANGES: Values = {};

/**
 * Blocks input while the command is in flight, since it would be lost when the dialog closes. `disabled`
 * would drop the focus.
 */
const BLOCK_INPUT: ComponentProps<'fieldset'> = {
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
  const { alternative } = props;
  const { commandClient } = useClients();
  const translator = useTranslator();
  const { t } = translator;
  const messageId = useId();
  const element = useRef<HTMLFormElement>(null);
  const { form, defaults, draft, getDirtyValues } = useDraftForm(schema, props.defaults);
  const [dialog] = useState(() => useUiStore.getState().dialog);
  const [unconfirmed, setUnconfirmed] = useState<UnconfirmedCommand | null>(draft?.unconfirmed ?? null);
  const [busy, setBusy] = useState(false);
  const [message, setMessage] = useState<string | null>(formatDraftWarning(translator, draft));
  const [asked, setAsked] = useState<string | null>(null);
  const { getValues, setError } = form;

  /** The user may have closed this dialog and opened another while the command was in flight. */
  const isOpen = () => useUiStore.getState().dialog === dialog;

  const formatNotice = (outcome: Exclude<Outcome, { kind: 'accepted' }>) =>
    translator.t('forms.outcome', { title, outcome: formatOutcome(translator, outcome) });
  // A command in flight reports its own outcome.
  const close = () => closeForm(busy ? null : unconfirmed, formatNotice({ kind: 'unknown' }));

  const showFailure = (
    outcome: Exclude<Outcome, { kind: 'accepted' }>,
    attempt: UnconfirmedCommand,
    notify: typeof setNotice,
  ) => {
    const next = outcome.kind === 'unknown' ? attempt : null;
    if (!isOpen()) {
      notify('page', { text: formatNotice(outcome), unconfirmed: next });
      return;
    }
    setUnconfirmed(next);
    saveDraft({ values: getDirtyValues(), unconfirmed: next });
    if (outcome.kind !== 'refused') {
      setMessage(formatOutcome(translator, outcome));
      return;
    }
    const refusal = unwrapBatchRefusal(outcome.refusal);
    const shown = Object.keys(getValues()).filter((name) => element.current?.elements.namedItem(name));
    const field = refusedField(refusal, new Set(shown));
    if (field === null) setMessage(formatRefusal(translator, refusal));
    else setError(field, { message: formatRefusal(translator, refusal) }, { shouldFocus: true });
  };

  const send = async (attempt: UnconfirmedCommand) => {
    setBusy(true);
    setMessage(null);
    // After a reload the page must retry with this key instead of sending a new command.
    saveDraft({ values: getDirtyValues(), unconfirmed: attempt });
    const notify = createShopNotifier();
    const outcome = await commandClient.send(attempt.command, attempt.key);
    const isComplete = outcome.kind === 'accepted' && (await props.followUp?.send(outcome.id)) !== false;
    if (isComplete) await props.after?.(getValues());
    setBusy(false);
    if (outcome.kind !== 'accepted') showFailure(outcome, attempt, notify);
    else if (isComplete && isOpen()) {
      closeDialog();
      props.onSaved?.(outcome.id, getValues(), attempt.command);
    }
  };

  const changed = (field: string) => getValues(field) !== defaults[field];

  const onValid = async (body: Body, build = command) => {
    const question = props.question?.(body, changed) ?? null;
    setAsked(question);
    if (question !== null && question !== asked) {
      setMessage(null);
      return;
    }
    if (props.followUp && !(await props.followUp.validate())) return;
    if (props.before) {
      setBusy(true);
      if (!(await props.before(body))) {
        setBusy(false);
        return;
      }
    }
    await send({ key: newKey(), command: build(body, changed) });
  };

  return (
    <Modal
      title={title}
      wide={props.wide}
      {...(description === undefined ? {} : { description })}
      onClose={close}
      onEscape={setDraftAside}
    >
      <FormProvider {...form}>
        <form
          ref={element}
          noValidate
          aria-describedby={messageId}
          onChange={() => setAsked(null)}
          onSubmit={(event) => {
            event.preventDefault();
            if (busy) return;
            if (unconfirmed) void send(unconfirmed);
            // A picker submits on Enter, which a disabled button does not prevent.
            else if (!props.isBlocked?.(getValues())) void form.handleSubmit((body) => onValid(body))(event);
          }}
        >
          {children !== undefined && <DraftPrompt />}
          {children !== undefined && (
            <fieldset className="fields" disabled={unconfirmed !== null} {...(busy ? BLOCK_INPUT : {})}>
              <ConcurrentEditsContext
                value={
                  edits && !busy && unconfirmed === null
                    ? findConcurrentEdits(defaults, props.defaults)
                    : NO_CHANGES
                }
              >
                {children}
              </ConcurrentEditsContext>
            </fieldset>
          )}
          <FormHealth fields={children !== undefined} />
          <FormError id={messageId} message={message ?? asked} />
          <footer className="modal-foot">
            <CloseButton />
            {alternative && unconfirmed === null && (
              <SubmitButton
                type="button"
                busy={busy}
                isBlocked={props.isBlocked}
                onClick={() => void form.handleSubmit((body) => onValid(body, alternative.command))()}
              >
                {alternative.label}
              </SubmitButton>
            )}
            <SubmitButton
              kind={danger ? 'danger' : 'primary'}
              busy={busy}
              isBlocked={busy || unconfirmed ? undefined : props.isBlocked}
            >
              {unconfirmed ? t('forms.checkAgain') : asked === null ? submit : t('forms.saveAnyway')}
            </SubmitButton>
          </footer>
        </form>
      </FormProvider>
    </Modal>
  );
}

type SubmitButtonProps = ComponentProps<typeof BusyButton> &
  Readonly<{ isBlocked: CommandFormProps<unknown>['isBlocked'] }>;

function SubmitButton({ isBlocked, ...props }: SubmitButtonProps) {
  const values = useWatch<Values>();
  return <BusyButton type="submit" {...props} disabled={isBlocked?.(values)} />;
}
