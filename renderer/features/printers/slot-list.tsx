import { ArrowUpFromLine, type LucideIcon, Plus, RefreshCcw, TriangleAlert } from 'lucide-react';
import { formatWeightLeft } from '../filament/spool-weight.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import type { Printer } from '#shared/domain/model.ts';
import { reservationsOf } from '#shared/domain/prints/schema.ts';
import { Swatch } from '../../components/swatch.tsx';
import { routeHref } from '../../shell/route.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { slotsOf } from '../../store/replica/printer-selectors.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { slotQuestions } from '#shared/attention/slots.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import { ChooseSpoolButton } from '../today/buttons.tsx';
import { slotsToChoose } from '../today/slot-choices.ts';
import { formatQuestion } from './slot-selectors.ts';
import { filamentOn, hasNamesake } from '../../store/replica/names.ts';

/** A printer's spool slots with buttons to load, change and unload. They are collapsed if its trays are already shown. */
export function SlotList({ printer }: Readonly<{ printer: Printer }>) {
  const translator = useTranslator();
  const { t } = translator;
  const slots = slotsOf(printer);
  const trays = useLivePrinter(printer.id, ({ status }) => status?.trays) ?? [];
  const questions = useDeepSelector(({ tables }) => slotQuestions(tables, printer.id));
  const isOpen = useReplica(({ tables }) => slotsToChoose(tables, printer).length > 0);
  const isCollapsible = trays.length > 1;
  const list = (
    <ul className="slots" aria-label={t('printers.slots.label', { printer: printer.id })}>
      {slots.map(({ slot, spool }) => (
        <li key={slot} className="slot">
          {slots.length > 1 && (
            <span className="slot-number">
              <span className="sr-only">{t('printers.slots.slot')} </span>
              {trays.find((tray) => tray.slot === slot)?.label ?? slot}
            </span>
          )}
          {spool === null ? (
            <SlotWithoutSpool printer={printer} slot={slot} />
          ) : (
            <LoadedSpool printer={printer} slot={slot} spool={spool} />
          )}
        </li>
      ))}
    </ul>
  );
  return (
    <>
      {questions.map(
        (question) =>
          question.spool !== null && (
            <p key={question.slot} className="printer-alert">
              <TriangleAlert size={14} />
              {formatQuestion(translator, question)}
            </p>
          ),
      )}
      {isCollapsible ? (
        <details className="tray-spools">
          <summary>
            {t('live.assigned', { count: slots.filter(({ spool }) => spool !== null).length })}
          </summary>
          {list}
        </details>
      ) : (
        list
      )}
      {isOpen && (
        <div className="card-actions">
          <ChooseSpoolButton printer={printer.id} />
        </div>
      )}
    </>
  );
}

type SlotProps = Readonly<{ printer: Printer; slot: number }>;

function SlotWithoutSpool({ printer: record, slot }: SlotProps) {
  const translator = useTranslator();
  const { t } = translator;
  const runCommand = useRunCommand();
  const printer = record.id;
  const { content, isStated, tray, empty } =
    useDeepSelector(({ tables }) => recordedSlots(tables, record)[slot - 1]) ?? {};
  // Without records, or during a print, no record does not mean no filament.
  const mayHoldFilament = useReplica(({ tables }) => record.print !== null || !keepsSpools(tables));
  const change = () => openDialog({ form: 'printer.changeSpool', id: printer, slot });
  if (content || tray?.loaded)
    return (
      <>
        <Swatch hex={content?.hex} colour={content?.colour} />
        <span className="wrap slot-label">
          {content ? formatMaterial(translator, content) : t('materials.unknown')}
        </span>
        {isStated && (
          <Allowed needs="printer.setFilament">
            <SlotButton
              icon={RefreshCcw}
              label={t('printers.slots.changeSlot', { printer, slot })}
              onClick={change}
            />
            <SlotButton
              icon={ArrowUpFromLine}
              label={t('printers.slots.unloadSlot', { printer, slot })}
              onClick={() =>
                runCommand(
                  { type: 'printer.setFilament', id: printer, slot, filament: null },
                  `printer:${printer}`,
                )
              }
            />
          </Allowed>
        )}
      </>
    );
  return (
    <>
      <span className="muted slot-label">
        {t(!empty && mayHoldFilament ? 'printers.slots.unrecorded' : 'printers.slots.empty')}
      </span>
      <Allowed needs="spool.move">
        <button
          type="button"
          className="button quiet small"
          aria-label={t('printers.slots.loadSlot', { printer, slot })}
          title={t('printers.slots.loadInto', { printer, slot })}
          onClick={change}
        >
          <Plus size={13} />
          {t('printers.slots.load')}
        </button>
      </Allowed>
    </>
  );
}

type SlotButtonProps = Readonly<{ icon: LucideIcon; label: string; onClick: () => void }>;

function SlotButton({ icon: Icon, label, onClick }: SlotButtonProps) {
  return (
    <button
      type="button"
      className="button icon quiet small"
      aria-label={label}
      title={label}
      onClick={onClick}
    >
      <Icon size={13} />
    </button>
  );
}

function LoadedSpool({
  printer,
  slot,
  spool: id,
}: Readonly<{ printer: Printer; slot: number; spool: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const spool = useRecord('spools', id);
  const filament = useRecord('filaments', spool?.filament);
  const showsId = useReplica(({ tables }) => hasNamesake(tables, id));
  const runCommand = useRunCommand();
  const isPrinting = useReplica(({ tables }) => {
    const print = tables.prints.get(printer.print);
    return print !== undefined && reservationsOf(print).some(({ spool }) => spool === id);
  });
  return (
    <>
      <Swatch hex={filament?.hex} colour={filament?.colour} more={filament?.moreHexes} />
      <span className="wrap slot-label" title={filament?.maker}>
        {filament?.material ?? id}{' '}
        <span className="muted">
          {filament?.colour} {showsId && <bdi className="id">{id}</bdi>}
        </span>
      </span>
      <a
        className="amount"
        href={routeHref('filament', id)}
        title={t('history.spool.title', { id: filamentOn(id) })}
      >
        {spool && (spool.spoolman.weightUnknown ? '?' : formatWeightLeft(translator, spool))}
      </a>
      <Allowed needs="printer.changeSpool">
        <SlotButton
          icon={RefreshCcw}
          label={t('tasks.spool.replace', { spool: id })}
          onClick={() => openDialog({ form: 'printer.changeSpool', id: printer.id, slot })}
        />
      </Allowed>
      {isPrinting ? (
        <span className="slot-busy" title={t('printers.slots.printing', { spool: id })} />
      ) : (
        <Allowed needs="spool.move">
          <SlotButton
            icon={ArrowUpFromLine}
            label={t('printers.slots.unload', { spool: id })}
            onClick={() => runCommand({ type: 'spool.move', id, printer: null }, `printer:${printer.id}`)}
          />
        </Allowed>
      )}
    </>
  );
}
