/**
 * Preloaded into Slidev's development server for a deck with its own design, which doesn't load our theme's Vite
 * plugins. We patch Slidev's client as Vite reads it instead.
 */
import fs from 'node:fs/promises'
import { removeEditors } from '../../../course/decks/slidev-patches.ts'

const { readFile } = fs

fs.readFile = (async (...args: Parameters<typeof readFile>) => {
  const [path] = args
  const content = await readFile(...args)
  return typeof path === 'string' && typeof content === 'string' ? removeEditors(content, path) : content
}) as typeof readFile
