/** The Files screen's view, which the browser remembers, and its selection. */
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { EMPTY_SELECTION, type Selection } from '../../lib/selection.ts';

export const FILE_VIEWS = ['list', 'pictures'] as const;

type FileView = Readonly<{ view: (typeof FILE_VIEWS)[number] }>;

export const useFileView = create(
  persist((): FileView => ({ view: 'list' }), { name: 'printraft.files.view' }),
);

export const useFileSelection = create<Selection>()(() => EMPTY_SELECTION);

export const updateSelection = (change: (selection: Selection) => Selection): void =>
  useFileSelection.setState(change);
