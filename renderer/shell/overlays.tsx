import { closeOverlay, useOverlay } from './overlay-store.ts';
import { usePageActions } from './page-actions.ts';
import { CommandPalette } from './command-palette.tsx';
import { ShortcutsDialog } from './shortcuts-dialog.tsx';
import { useShortcuts } from './use-shortcuts.ts';

/** Renders the command palette or the shortcuts dialog, and installs the global shortcuts. */
export function Overlays() {
  const open = useOverlay((overlay) => overlay.open);
  const actions = usePageActions();
  useShortcuts(actions);
  switch (open) {
    case 'palette':
    case 'weigh':
      return <CommandPalette key={open} weigh={open === 'weigh'} actions={actions} onClose={closeOverlay} />;
    case 'shortcuts':
      return <ShortcutsDialog onClose={closeOverlay} />;
    case null:
      return null;
  }
}
