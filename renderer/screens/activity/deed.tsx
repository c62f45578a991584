import { createContext, useContext } from 'react';
import type { Activity } from '../../../shared/domain/model.ts';
import { Sentence } from '../../parts/sentence.tsx';
import { addressOf } from '../../shell/route.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { deedParts, type Original } from '../../view/activity-words.ts';

/** Looks up the activity that an undo entry reverted. */
export const Originals = createContext<Original>(() => undefined);

type DeedProps = Readonly<{ activity: Activity }>;

/** Describes an activity, with links to the printers involved. */
export const Deed = ({ activity }: DeedProps) =>
  activity.undoes === null ? <Parts activity={activity} /> : <Undo activity={activity} />;

/** A separate component, so only undo entries re-render when the context changes. */
function Undo({ activity }: DeedProps) {
  return <Parts activity={activity} original={useContext(Originals)} />;
}

function Parts({ activity, original }: DeedProps & Readonly<{ original?: Original }>) {
  const words = useWords();
  return (
    <span className="deed">
      {deedParts(words, activity, original).map((part, n) =>
        typeof part === 'string' ? (
          <Sentence key={n}>{part}</Sentence>
        ) : (
          <PrinterLink key={n} id={part.printer} />
        ),
      )}
    </span>
  );
}

function PrinterLink({ id }: Readonly<{ id: string }>) {
  const isThere = useReplica(({ tables }) => tables.printers.has(id));
  const name = <Sentence>{id}</Sentence>;
  return isThere ? <a href={addressOf('printers', id)}>{name}</a> : name;
}
