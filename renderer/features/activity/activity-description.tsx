import { createContext, useContext } from 'react';
import type { Activity } from '#shared/domain/model.ts';
import { TextWithIds } from '../../components/text-with-ids.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { formatActionParts } from './format-activity.ts';
import type { ActivityLookup } from './action-formatter.ts';

/** Looks up the activity that an undo entry reverted. */
export const OriginalsContext = createContext<ActivityLookup>(() => undefined);

type DescriptionProps = Readonly<{ activity: Activity }>;

/** Describes an activity, with links to the printers involved. */
export const ActivityDescription = ({ activity }: DescriptionProps) =>
  activity.undoes === null ? <Parts activity={activity} /> : <UndoDescription activity={activity} />;

/** A separate component, so only undo entries re-render when the context changes. */
function UndoDescription({ activity }: DescriptionProps) {
  return <Parts activity={activity} original={useContext(OriginalsContext)} />;
}

function Parts({ activity, original }: DescriptionProps & Readonly<{ original?: ActivityLookup }>) {
  const translator = useTranslator();
  return (
    <span className="activity-description">
      {formatActionParts(translator, activity, original).map((part, n) =>
        typeof part === 'string' ? (
          <TextWithIds key={n}>{part}</TextWithIds>
        ) : (
          <PrinterLink key={n} id={part.printer} />
        ),
      )}
    </span>
  );
}

function PrinterLink({ id }: Readonly<{ id: string }>) {
  const exists = useReplica(({ tables }) => tables.printers.has(id));
  const { printerName } = useTranslator();
  const name = <TextWithIds>{printerName(id)}</TextWithIds>;
  return exists ? <a href={routeHref('printers', id)}>{name}</a> : name;
}
