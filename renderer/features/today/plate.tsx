/** Clearing a plate: in one click if all is well, or in a dialog that records bad parts. */
import { BrushCleaning, Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { SingleInput } from '#shared/domain/commands.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import { goodPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Print, Printer, Shop } from '#shared/domain/model.ts';
import { hasOpenAlarm } from '#shared/domain/prints/alarm-schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { clamp } from '#shared/lib/numbers.ts';
import { Allowed } from '../../components/allowed.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { NextStart } from '../dispatch/reasons.tsx';
import { clearCommand, isReadyAfter, printOnPlate } from '../dispatch/selectors.ts';
import { AlreadyDone } from './already-done.tsx';
import { CommandButton } from './buttons.tsx';
import { allOf, type Start, usePlannedStart, useStartByHand } from './direct-start.ts';
import { PrintSummary } from './print-summary.tsx';
import { BadObjects, namesIn } from '../mixed/bad-objects.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';

/** The button's label, which also says if confirming the plate starts a job or resumes auto-start. */
function clearLabel({ t }: Translator, resumes: boolean, start: Start | null | undefined): string {
  if (start) return t('schedule.plate.start', { name: start.name });
  return t(resumes ? 'schedule.plate.resume' : 'printers.actions.clear');
}

/** The parts on a plate that can be rejected. */
function partsToCheck({ jobs }: Shop, print: Print): number {
  const job = jobs.get(print.job);
  // The other members of a mixed plate count even if the job that started it is cancelled.
  const isCancelled = job?.status === 'Cancelled' && print.members.length === 0;
  return job === undefined || isCancelled ? 0 : goodPartsOn(print);
}

type ClearProps = Readonly<{
  printer: string;
  /** Whether there is room to offer the next job of a printer that is started by hand. */
  roomy?: boolean | undefined;
}>;

/** Confirms a good plate, beside a button for its details. Renders nothing if there is nothing to confirm. */
export function ClearPlate({ printer, roomy = false }: ClearProps) {
  const translator = useTranslator();
  const command = useLivePrinter(printer, clearCommand);
  const details = useLivePrinter(printer, (live, tables) => {
    const print = printOnPlate(tables, live.printer);
    if (print === undefined) return undefined;
    if (partsToCheck(tables, print) === 0) return 'details';
    return print.members.length > 0 ? 'whose' : 'badParts';
  });
  const planned = usePlannedStart(printer);
  const byHand = useStartByHand(roomy ? printer : '');
  const start = planned ?? byHand;
  if (!command) return null;
  // Whoever clears a mixed plate has to see whose parts are whose.
  if (details === 'whose')
    return (
      <DialogButton
        needs="printer.clear"
        dialog={{ form: 'printer.clear', id: printer, after: command.after }}
      >
        <BrushCleaning size={15} />
        {translator.t('tasks.plate.whose')}
      </DialogButton>
    );
  return (
    <Allowed needs="printer.clear">
      <CommandButton
        needs="printer.clear"
        command={allOf(command, start?.command)}
        printer={printer}
        icon={<BrushCleaning size={15} />}
        job={start?.command.id}
        waits={planned === undefined}
      >
        {clearLabel(translator, command.resume, start)}
      </CommandButton>
      {byHand && (
        <span className="task-second">
          <CommandButton needs="printer.clear" command={command} printer={printer}>
            {translator.t('tasks.plate.onlyClear')}
          </CommandButton>
        </span>
      )}
      {details && (
        <button
          type="button"
          className="button task-second"
          onClick={() => openDialog({ form: 'printer.clear', id: printer, after: command.after })}
        >
          {translator.t(`tasks.plate.${details}`)}
        </button>
      )}
    </Allowed>
  );
}

const REASONS = ['warped', 'detached', 'layerShift', 'surface', 'size', 'broken', 'other'] as const;

/** @param after the print that the person saw, as `printer.clear` names it */
export function PlateDialog({ printer, after }: Readonly<{ printer: Printer; after: string | null }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const { id } = printer;
  const [print] = useState(() => printOnPlate(useReplica.getState().tables, printer));
  const current = useLivePrinter(id, clearCommand);
  const parts = useReplica(({ tables }) => (print ? partsToCheck(tables, print) : 0));
  // The dialog says how many parts are good, so confirming it answers the print's alarm too.
  const hasAlarm = useReplica(({ tables }) => parts > 0 && hasOpenAlarm(tables.prints.get(print?.id)));
  const planned = usePlannedStart(id);
  const byHand = useStartByHand(id);
  const startOf = ({ start }: Partial<Values>) => planned ?? (start === 'yes' ? byHand : null);
  const resume = current?.resume ?? false;
  const isMixed = print !== undefined && print.members.length > 0;
  return (
    <CommandForm
      title={t('tasks.plate.title', { printer: id })}
      submit={<PlateLabel printer={id} resumes={resume} startOf={startOf} />}
      wide={isMixed}
      isBlocked={() => planned === undefined}
      schema={z.object({
        badParts: amount(z.int().min(0).max(parts, `must be at most ${parts}`), WHOLE, decimal),
        badObjects: z.string(),
        reason: z.enum(REASONS),
        start: z.string(),
      })}
      defaults={{ badParts: '0', badObjects: '', reason: 'other', start: '' }}
      command={({ badParts, badObjects, reason, start }) => {
        const objects = namesIn(badObjects);
        const reject: SingleInput = {
          type: 'job.reject',
          id: print?.job ?? '',
          print: print?.id,
          ...(isMixed ? { objects } : { parts: badParts }),
          reason: t(`parts.reasons.${reason}`),
        };
        return allOf(
          badParts + objects.length > 0
            ? reject
            : hasAlarm && { type: 'print.dismissAlarm', id: print?.id ?? '' },
          { type: 'printer.clear', id, after, resume },
          startOf({ start })?.command,
        );
      }}
    >
      <AlreadyDone when={current?.after !== after} />
      {print && !(isMixed && parts > 0) && <PlateSummary print={print} parts={parts} />}
      {parts > 0 && (isMixed ? <ObjectFields print={print} /> : <PartsFields parts={parts} />)}
      <div className="task-next">{isAutomatic(printer) && <NextStart printer={id} />}</div>
      {byHand && <CheckboxField name="start" label={t('tasks.actions.startJob', { name: byHand.name })} />}
    </CommandForm>
  );
}

type LabelProps = Readonly<{
  printer: string;
  resumes: boolean;
  startOf: (values: Partial<Values>) => Start | null;
}>;

function PlateLabel({ printer, resumes, startOf }: LabelProps) {
  const translator = useTranslator();
  const values = useWatch<Values>();
  const isReady = useLivePrinter(printer, (live, tables) => isReadyAfter('clear', live, tables));
  const start = startOf(values);
  // Bad parts are queued again, and dispatch starts them if nothing else waits.
  const startsAgain = !start && (Number(values.badParts) > 0 || Boolean(values.badObjects)) && isReady;
  return startsAgain ? translator.t('tasks.failure.clearStart') : clearLabel(translator, resumes, start);
}

const useBadParts = (parts: number) =>
  clamp(Math.trunc(Number(useWatch<Values>({ name: 'badParts' }))) || 0, 0, parts);

function PlateSummary({ print, parts }: Readonly<{ print: Print; parts: number }>) {
  return <PrintSummary print={print} badParts={useBadParts(parts)} />;
}

function ReasonChoice() {
  const { t } = useTranslator();
  const choices = REASONS.map((value) => ({ value, label: t(`parts.reasons.${value}`) }));
  return <ChoiceField name="reason" label={t('parts.reason')} choices={choices} />;
}

function ObjectFields({ print }: Readonly<{ print: Print }>) {
  const hasBad = Boolean(useWatch<Values>({ name: 'badObjects' }));
  return (
    <>
      <BadObjects print={print} />
      {hasBad && <ReasonChoice />}
    </>
  );
}

function PartsFields({ parts }: Readonly<{ parts: number }>) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Values>();
  const badCount = useBadParts(parts);
  const step = (by: number, Icon: typeof Plus, label: string) => (
    <button
      type="button"
      className="button icon"
      aria-label={label}
      title={label}
      onClick={() =>
        setValue('badParts', String(clamp(badCount + by, 0, parts)), {
          shouldDirty: true,
          shouldValidate: true,
        })
      }
    >
      <Icon size={16} />
    </button>
  );
  return (
    <>
      <div className="task-parts">
        <TextField name="badParts" label={t('parts.bad')} numeric />
        {step(-1, Minus, t('tasks.plate.fewer'))}
        {step(1, Plus, t('tasks.plate.more'))}
        <output>{t('tasks.plate.good', { count: parts - badCount })}</output>
      </div>
      {badCount > 0 && <ReasonChoice />}
    </>
  );
}
