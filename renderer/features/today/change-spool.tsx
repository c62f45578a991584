/** The dialog that replaces the spool in one slot, between prints or during one. */
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { type Feed, feedsOf, runOutFeed, wrongMaterial } from '#shared/contract/run-out.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import { Mg } from '#shared/domain/quantities.ts';
import { Id } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField, ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { grams } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useClients } from '../../store/clients.ts';
import { controlTargetOf, type LivePrinter, livePrinter } from '../../store/live/live-state.ts';
import { getLiveShop, useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useAgenda } from '../dispatch/plan-store.ts';
import { SpoolPicker } from './spool-picker.tsx';
import { changeValues, filamentFor, mismatchOf, replacementsFor } from './spool-change.ts';
import { allOf, type Start } from './direct-start.ts';
import { NO_RECORD } from './slot-choices.ts';
import { AlreadyDone } from './already-done.tsx';
import { NEW_FILAMENT, resolveSpool } from '../filament/new-spool.ts';
import { useSpoolStart, useWaitsForSpool } from './spool-start.ts';
import {
  FILAMENT_FIELDS,
  FilamentFields,
  filamentValues,
  formatFilament,
  requireFilaments,
} from './filament-fields.tsx';

type ChangeProps = Readonly<{
  printer: Printer;
  /** The slot to change. By default, the one that has most likely run out. */
  slot?: number | undefined;
  /** The spool to load. By default, the one that the printer's next job needs. */
  spool?: string | undefined;
}>;

/** Replaces a slot's spool. During a print, it also retires an empty spool and resumes. */
export function ChangeSpool(props: ChangeProps) {
  // After a reload, the records come before the printer's first report.
  const isReported = useLivePrinter(props.printer.id, ({ status }) => status !== undefined);
  const planned = useAgenda(({ spoolChanges }) =>
    spoolChanges
      .find(({ printer }) => printer === props.printer.id)
      ?.loads.find(({ slot }) => slot === (props.slot ?? slot)),
  );
  return (
    <ChangeForm
      key={String(isReported)}
      printer={props.printer}
      slot={props.slot ?? planned?.slot}
      spool={props.spool ?? planned?.spool}
    />
  );
}

function ChangeForm({ printer: current, slot, spool: suggested }: ChangeProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const client = useClients().printers;
  const { id } = current;
  // The command uses the records as they were when the dialog opened, so it is refused if someone else has acted since.
  const [atOpen] = useState(() => {
    const shop = getLiveShop();
    const live = livePrinter(shop, current);
    const feeds = feedsOf(shop.tables, current, live.status);
    const likeliest = runOutFeed(shop.tables, current, live.status);
    const isRequested = (feed: Feed) =>
      slot === undefined ? feed.slot === likeliest.slot && feed.from === likeliest.from : feed.slot === slot;
    const first = Math.max(0, feeds.findIndex(isRequested));
    const wrong = live.status?.state === 'paused' ? wrongMaterial(shop.tables, current, live.status) : null;
    const openedAt = Date.now();
    const valuesFor = (index: number): Values => {
      const feed = feeds[index] ?? likeliest;
      const values = changeValues(shop.tables, live, feed, {
        suggested: index === first ? suggested : undefined,
        now: openedAt,
        decimal,
      });
      const isUnrecorded =
        !keepsSpools(shop.tables) ||
        current.stated.some((statement) => statement.slot === feed.slot) ||
        (feed.from === null && filamentFor(shop.tables, current, feed) !== null);
      const initial = { ...values, ...filamentValues(translator, shop.tables, current, feed), anyway: '' };
      const spool = values.spool || (isUnrecorded ? NO_RECORD : '');
      if (!wrong || feed.slot !== likeliest.slot) return { ...initial, spool };
      // If the printer holds the wrong material, the form starts with that, so that the person sees the warning.
      const isLoaded = (choice: string) =>
        mismatchOf(shop.tables, live, feed, { spool: choice })?.kind === 'material';
      const loaded = [current.loaded[(feed.slot ?? 0) - 1] ?? '', spool].find(isLoaded);
      return {
        ...initial,
        ...formatFilament(translator, wrong.has),
        spool: loaded ?? (isUnrecorded ? NO_RECORD : NEW_FILAMENT),
      };
    };
    return { live, feeds, first, likeliest, valuesFor, target: controlTargetOf(live) };
  });
  const { live, feeds, first, valuesFor, target } = atOpen;
  const feedOf = (values: Partial<Values>) => feeds[Number(values.feed)] ?? atOpen.likeliest;
  const canResume = useLivePrinter(id, (now) => {
    const { actions, file } = controlTargetOf(now);
    return actions.includes('resume') && file === target.file;
  });
  const isCounted = live.print?.attempt !== null || live.print.run !== null;
  const startWith = useSpoolStart(id);
  const startOf = (values: Partial<Values>) =>
    startWith({ slot: feedOf(values).slot ?? 1, spool: values.spool });
  const schema = z
    .object({
      feed: z.string(),
      spool: Id.or(z.literal(NO_RECORD)),
      ...FILAMENT_FIELDS,
      retire: z.string(),
      anyway: z.string(),
      usedMg: isCounted ? z.string().transform(() => undefined) : grams(Mg, decimal),
    })
    .superRefine(requireFilaments);
  return (
    <CommandForm
      title={t('tasks.spool.title', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={<ChangeLabel canResume={canResume === true} startOf={startOf} feedOf={feedOf} />}
      schema={schema}
      defaults={{ feed: String(first), resume: 'yes', ...valuesFor(first) }}
      isBlocked={(values) =>
        values.anyway !== 'yes' &&
        mismatchOf(useReplica.getState().tables, live, feedOf(values), values)?.kind === 'material'
      }
      command={({ spool: chosen, retire, usedMg, feed, material, colour, ...answers }) => {
        const anyway = answers.anyway === 'yes' || undefined;
        const { slot, from } = feedOf({ feed });
        const { spool, add } = resolveSpool(useReplica.getState().tables, chosen, from, { material, colour });
        if (spool === NO_RECORD) {
          const state = {
            type: 'printer.setFilament',
            id,
            slot: slot ?? 1,
            filament: { material, colour },
            anyway,
          } as const;
          return retire === 'yes' && from !== null
            ? {
                type: 'batch',
                commands: [
                  state,
                  { type: 'spool.weigh', id: from, remainingMg: 0 },
                  { type: 'spool.retire', id: from },
                ],
              }
            : state;
        }
        // The printer is printing from a slot without a spool on record, so this spool was in it all along, and is only
        // linked.
        if (from === null && live.status?.state === 'printing')
          return allOf(add, { type: 'spool.move', id: spool, printer: id, slot });
        return allOf(
          add,
          {
            type: 'printer.changeSpool',
            id,
            slot,
            from,
            spool,
            usedMg,
            anyway,
            retire: retire === 'yes' && from !== null,
            print: live.print?.id ?? live.printer.connection?.external?.print,
          },
          startOf({ feed, spool })?.command,
        );
      }}
      // The change stays saved even if the printer does not resume. Today then only asks for it to be resumed.
      after={async ({ resume }) =>
        resume === 'yes' && canResume && client.control(target, { action: 'resume' }, `printer:${id}`)
      }
    >
      <ChangeFields {...atOpen} current={current} feedOf={feedOf} isCounted={isCounted} />
      {canResume && <CheckboxField name="resume" label={t('tasks.spool.resume')} />}
    </CommandForm>
  );
}

type FeedOf = (values: Partial<Values>) => Feed;

type LabelProps = Readonly<{
  canResume: boolean;
  startOf: (values: Partial<Values>) => Start | null;
  feedOf: FeedOf;
}>;

function ChangeLabel({ canResume, startOf, feedOf }: LabelProps) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const start = startOf(values);
  if (canResume && values.resume === 'yes') return t('tasks.spool.loadedResume');
  if (start) return t('tasks.spool.loadedStart', { name: start.name });
  return t(feedOf(values).from === null ? 'tasks.spool.load' : 'tasks.spool.change');
}

type ChangeFieldsProps = Readonly<{
  current: Printer;
  live: LivePrinter;
  feeds: readonly Feed[];
  feedOf: FeedOf;
  valuesFor: (index: number) => Values;
  isCounted: boolean;
}>;

function ChangeFields({ current, live, feeds, feedOf, valuesFor, isCounted }: ChangeFieldsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { setValue } = useFormContext<Values>();
  const values = useWatch<Values>();
  const tables = useReplica((replica) => replica.tables);
  const feed = feedOf(values);
  const filamentOf = (spool: string | null) => tables.filaments.get(tables.spools.get(spool)?.filament);
  const old = filamentOf(feed.from);
  const printed = filamentFor(tables, live.printer, feed);
  const mismatch = mismatchOf(tables, live, feed, values);
  const index = (feed.slot ?? 0) - 1;
  const occupant = current.loaded[index] ?? null;
  const choices = feeds.map(({ slot, from }, position) => {
    const filament = filamentOf(from);
    return {
      value: String(position),
      label: slot === null ? (filament?.colour ?? '') : slotLabel(current, slot),
      icon: filament && <Swatch hex={filament.hex} colour={filament.colour} />,
    };
  });
  const pickFeed = (position: string) => {
    for (const [name, value] of Object.entries(valuesFor(Number(position))))
      setValue(name, value, { shouldDirty: true });
  };
  return (
    <>
      <AlreadyDone when={current.print !== live.printer.print || isReplaced(occupant, feed, tables.spools)} />
      {feeds.length > 1 && (
        <ChoiceField name="feed" label={t('tasks.spool.slot')} choices={choices} onPick={pickFeed} />
      )}
      {printed && (
        <p className="task-print">
          {t('tasks.spool.printsIn', { filament: formatMaterial(translator, printed) })}
        </p>
      )}
      <SpoolPicker
        key={values.feed}
        inline
        name="spool"
        label={t('tasks.spool.new')}
        replaces={feed.from}
        others={(value) => ({ value, title: t('tasks.spool.noRecord') })}
        values={() =>
          replacementsFor(tables, live, feed, valuesFor(Number(values.feed)).spool, values.retire !== 'yes')
        }
      />
      <FilamentFields />
      <div role="status" className="task-done">
        {mismatch && (
          <p className="mark" data-mark="low">
            <TriangleAlert size={13} />
            {t('jobs.substitution', {
              has: formatMaterial(translator, { [mismatch.kind]: mismatch.has }),
              wants: formatMaterial(translator, { [mismatch.kind]: mismatch.wants }),
            })}
          </p>
        )}
      </div>
      {mismatch?.kind === 'material' && <CheckboxField name="anyway" label={t('tasks.spool.anyway')} />}
      {old && <CheckboxField name="retire" label={t('tasks.spool.retire', { spool: feed.from ?? '' })} />}
      {!isCounted && values.spool !== NO_RECORD && (
        <TextField name="usedMg" label={t('tasks.spool.used')} width={3} numeric />
      )}
    </>
  );
}

/**
 * Whether someone else has changed the spool since the dialog opened. A spool that was linked by its tag does not
 * count, since the old one still has to be retired.
 */
const isReplaced = (occupant: string | null, { from, next }: Feed, spools: Shop['spools']) =>
  spools.get(from)?.retired === true ||
  (occupant !== null && occupant !== from && occupant !== next && spools.get(occupant)?.tag === '');
