import { CircleAlert, TriangleAlert } from 'lucide-react';
import { useEffect } from 'react';
import type { Lobby } from '../../shared/contract/membership.ts';
import { findingWords } from '../../shared/contract/health-words.ts';
import { useHealthWords } from '../parts/use-health-words.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { useManaging } from '../store/manager-context.ts';
import { Former } from './former.tsx';
import { LobbyHead } from './lobby-head.tsx';
import { useTypedHere } from './typed-here.ts';
import { UnderWay } from './under-way.tsx';
import { Ways } from './ways.tsx';

type LobbyPageProps = Readonly<{ lobby: Lobby }>;

/** Replaces the whole UI while this workstation is not in a shop. */
export function LobbyPage({ lobby }: LobbyPageProps) {
  const words = useWords();
  const { t } = words;
  const findings = useReplica(({ health }) => health?.findings) ?? [];
  const connected = useReplica(({ connection }) => connection === 'connected');
  const { sentence } = useHealthWords();
  // The first-run wording would be wrong for a former member.
  const isNew = lobby.former === null;
  const title = t(isNew ? 'lobby.title' : 'lobby.former.title');
  useEffect(() => {
    document.title = `${title} · PrintRaft`;
  }, [title]);
  return (
    <main className="lobby" tabIndex={-1}>
      <LobbyHead title={title} isNew={isNew} />
      {!connected && (
        <p className="lobby-said" role="alert">
          <CircleAlert aria-hidden size={16} />
          {sentence}
        </p>
      )}
      {findings
        .map((finding) => findingWords(words, finding))
        .map(({ sentence, help }) => (
          <p key={sentence} className="lobby-finding">
            <TriangleAlert aria-hidden size={15} className="tone" data-tone="warn" />
            {`${sentence} ${help}`}
          </p>
        ))}
      <Content lobby={lobby} />
    </main>
  );
}

function Content({ lobby }: Readonly<{ lobby: Lobby }>) {
  const { t } = useWords();
  const managing = useManaging();
  // Held here so the input survives a failed attempt, which unmounts the fields.
  const [typed, onTyped] = useTypedHere();
  const { former, joining } = lobby;
  if (former !== null) return <Former former={former} managing={managing} />;
  if (joining.phase !== 'idle') return <UnderWay joining={joining} managing={managing} />;
  return (
    <>
      <p className="lobby-explained">{t('lobby.explained')}</p>
      <Ways lobby={lobby} managing={managing} typed={typed} onTyped={onTyped} />
    </>
  );
}
