/**
 * Before ui/ had entry points, authors imported our browser code by path. The builds redirect those imports with the
 * tables below. Files that are newer than release 3a8eec4 are private, and need no row.
 */

/** The file names are separated by white space. */
type Move = readonly [from: string, to: string, names: string]

/** The old directory is relative to slides/. */
const movesFromSlides: readonly Move[] = [
  ['01-centralized-vs-decentralized/figures', 'ui/figures', 'FigureStatus.vue NodeButton.vue'],
  ['02-discovery/figures', 'ui/demo', 'ParameterSlider.vue'],
  ['theme/presenter', 'slides/theme', 'strings.ts'],
  ['theme/views', 'slides/06-libp2p/views', 'kademlia-lookup.ts'],
  ['practice', 'apps/practice/build', 'host-api-plugin.ts one-page-plugin.ts'],
  ['practice', 'apps/practice/checks', 'grade-in-worker.ts use-checks.ts'],
  ['practice', 'apps/practice/editor', 'CodeEditor.vue editor.ts'],
  [
    'practice',
    'ui/labs/code',
    `commands.ts compile-worker.ts compile.ts compiler.ts evaluate-script.ts find-imports.ts
     find-namespaces.ts grade-code.ts lab-checks.ts labs.ts load-code.ts messages.ts readme-plugin.ts
     starters-plugin.ts virtual-starters.d.ts work-store.ts work.ts worker.ts browser-wording.ts`,
  ],
  ['read', 'apps/book/home', 'CoursePage.vue HomeNetwork.vue'],
  ['read', 'ui/figures/live', 'home-simulation.ts'],
  ['read', 'apps/book/progress', 'ProgressPage.vue lab-progress.ts progress-file.ts progress.ts right-answers.ts'],
  ['read', 'apps/book/stills', 'StillFigure.vue still.ts'],
  ['read/chapter/parts', 'ui/figures', 'FigureSlider.vue'],
  ['theme', 'slides/theme/deck', 'plan.ts select-slides.ts slide-sources.ts'],
  [
    'theme',
    'slides/theme/plugins',
    `cursor-plugin.ts demo-dependencies.ts first-slide-plugin.ts font-dirs.ts
     math-fonts-plugin.ts module-components-plugin.ts
     quoted-paths-plugin.ts`,
  ],
  ['theme', 'ui/labs', 'labs.ts'],
  ['theme', 'ui/page', 'download-file.ts keys.ts site-menu.ts'],
  ['theme', 'ui/room', 'linked-module.ts'],
  ['theme/code', 'ui/demo', 'code-demo-key.ts'],
  ['theme/code', 'ui/styles', 'code-theme.ts'],
  [
    'theme/components',
    'slides/theme/overlays',
    `BlackScreen.vue PollResult.vue PollStarter.vue RoomControls.vue RoomInvitation.vue RoomMembership.vue
     RoomPoll.vue RoomQuestions.vue RoomWinners.vue SessionStatus.vue SessionTracker.vue SlideNews.vue`,
  ],
  ['theme/components', 'ui/charts', 'RowChart.vue ShareBars.vue chart-scale.ts'],
  [
    'theme/components',
    'ui/demo',
    `Compare.vue Demo.vue DemoBar.vue DemoChart.vue DemoControl.vue DemoCosts.vue DemoDrawer.vue DemoNumbers.vue
     DemoPicture.vue DemoSequence.vue DemoWhy.vue DemoWorking.vue ManualCopy.vue RetryButton.vue slider-scale.ts`,
  ],
  ['theme/components', 'ui/demo/presented', 'DemoRoom.vue DemoVolunteers.vue StageNote.vue'],
  [
    'theme/components',
    'ui/figures',
    `BeliefPanel.vue FigureArrow.vue FigureNode.vue FigureNodes.vue FigurePanel.vue FigurePanels.vue
     FigureRow.vue FigureRows.vue Formula.vue MessageSequence.vue NetworkFigure.vue StemFigure.vue
     figure-points.ts panel-widths.ts`,
  ],
  ['theme/components', 'ui/labs', 'LabMark.vue audience-stats.ts use-lab-link.ts'],
  ['theme/components', 'ui/page', 'SiteMenu.vue'],
  ['theme/components', 'ui/room', 'RoomAddress.vue'],
  ['theme/components', 'ui/views/network', 'DemoNetwork.vue'],
  [
    'theme/components',
    'ui/votes',
    `Predict.vue PredictResult.vue Quiz.vue VoteBar.vue VoteControls.vue VoteField.vue VoteHistogram.vue
     VoteInvitation.vue VoteTurnout.vue WordCloud.vue cloud-layout.ts pending-prediction.ts prediction.ts
     quiz-question.ts shown-answers.ts votes.ts`,
  ],
  ['theme/notes', 'slides/theme/deck', 'fit-notes.ts load-notes.ts outline.ts'],
  ['theme/notes', 'slides/theme/plugins', 'notes-plugin.ts'],
  ['theme/plugins', 'course/decks', 'slidev-patches.ts'],
  ['theme/player', 'ui/demo', 'divergence.ts'],
  ['theme/player', 'ui/demo/presented', 'demo-steps.ts'],
  ['read/chapter', 'ui/demo', 'format-time.ts'],
  ['theme/player', 'ui/page', 'copy-text.ts return-focus.ts use-long-press.ts'],
  [
    'theme/player',
    'ui/views/network',
    `draw-deliveries.ts draw-links.ts link-lines.ts link-opacity.ts painter.ts place-tags.ts places.ts
     read-palette.ts sprites.ts`,
  ],
  ['theme/presenter', 'ui/demo/presented', 'DemoButtons.vue'],
  [
    'theme/stage-client',
    'slides/theme/deck',
    `blur-after-pointer-use.ts clicker-nav.ts reload-on-new-slides.ts share-drawings.ts share-state.ts
     slide-position.ts sync-slide-position.ts`,
  ],
  ['theme/stage-client', 'slides/theme/plugins', 'stage-plugin.ts'],
  [
    'theme/stage-client',
    'ui/demo/presented',
    `node-timelines.ts stage-state.ts use-demo-sync.ts use-phone-nodes.ts use-presented-demo.ts use-shown-demo.ts
     use-volunteers.ts`,
  ],
  ['theme/stage-client', 'ui/page', 'use-keys.ts'],
  [
    'theme/stage-client',
    'ui/room',
    `clicker.ts connect-to-stage.ts connect-windows.ts countdown.ts phone-marker.ts polls.ts room-state.ts
     served.ts use-participant.ts workshop.ts`,
  ],
  ['theme/stage-client', 'ui/views/network', 'node-names.ts'],
  ['theme/stage-client', 'ui/votes', 'use-ballot.ts use-published-question.ts'],
  [
    'theme/styles',
    'ui/styles',
    `code.css controls.css figures.css formula.css palette.css site-menu.css small-screen.css unseen.css
     views.css`,
  ],
  ['theme/views', 'slides', 'views.ts'],
  ['theme/views', 'ui/page', 'use-size.ts'],
]

const fileMoves: readonly Move[] = [
  ...movesFromSlides.map(([from, to, names]): Move => [`slides/${from}`, to, names]),
  [
    'course/labs',
    'compiler/labs',
    `bundle-for-slide.ts bundle.ts expose-state.ts find-closures.ts lab-file.ts restrict-globals.ts source-rules.ts
     trace-closures.ts`,
  ],
  ['course/labs', 'compiler', 'syntax-tree.ts'],
  ['course', 'compiler', 'engine-entries.ts'],
  ['stage', 'compiler/labs', 'lab-code.ts'],
  ['course/scenarios', 'compiler/scenarios', 'bundle-scenario.ts guard-loops.ts locate-throws.ts scenario-in.ts'],
  ['course/simulator', 'compiler/scenarios', 'bundle-simulator.ts'],
  ['course/scenarios', 'course/modules', 'module-scenarios.ts scenario-list.ts'],
  [
    'course',
    'course/decks',
    'assemble-slides.ts deck-link.ts slide-ids.ts slide-references.ts timetable.ts workshops.ts',
  ],
  ['course/network', 'network/wire', 'codec.ts frames.ts'],
  ['course/network', 'network/node', 'board.ts live-node.ts node-client.ts uplink.ts'],
  ['apps/book/home', 'ui/figures/live', 'home-simulation.ts'],
  ['stage', 'shared', 'contain.ts'],
  ['apps/book/chapter', 'ui/demo', 'format-time.ts'],
  [
    'stage',
    'stage/protocol',
    `arena-standings.ts messages.ts network-messages.ts node-for-participant.ts presentation.ts question-kinds.ts
     shared-views.ts summary.ts valid-entry.ts`,
  ],
  [
    'stage',
    'stage/http',
    `install-page.ts loopback-address.ts parse-request.ts presenter-token.ts recorded.ts router.ts routes.ts
     sharing.ts site.ts`,
  ],
  ['stage', 'stage/session', 'renumber-slides.ts room.ts session-network.ts slide-history.ts store.ts valid-row.ts'],
  ['stage', 'stage/audience', 'audience.ts ballots.ts phone-nodes.ts phones.ts questions.ts rehearsal.ts'],
  [
    'stage',
    'stage/labs',
    'bundle-in-parent.ts lab-progress.ts saved-files.ts session-arena.ts session-labs.ts workspace.ts',
  ],
]

/** These apply to all other files. A subdirectory comes after its parent. */
const directoryMoves: readonly (readonly [from: string, to: string])[] = [
  ['slides/arena/', 'ui/arena/'],
  ['slides/embed/', 'apps/embed/'],
  ['slides/phone/', 'apps/phone/'],
  ['slides/practice/', 'apps/practice/'],
  ['slides/practice/language/', 'apps/practice/editor/language/'],
  ['slides/read/', 'apps/book/'],
  ['slides/read/parts/', 'apps/book/chapter/parts/'],
  ['slides/theme/dashboard/', 'ui/dashboard/'],
  ['slides/theme/debugger/', 'ui/debugger/'],
  ['slides/theme/figure/', 'ui/figures/'],
  ['slides/theme/player/', 'ui/player/'],
  ['slides/theme/progress/', 'ui/labs/'],
  ['slides/theme/recorded/', 'ui/player/'],
  ['slides/theme/sandbox/', 'ui/sandbox/'],
  ['slides/theme/views/', 'ui/views/'],
]

/**
 * Released files that we've deleted, or that have lost an export or a prop. Each has a stand-in at the same path under
 * ui/compat/ or slides/theme/compat/.
 */
const filesWithStandIns: readonly string[] = [
  'slides/01-centralized-vs-decentralized/views/RegionIslands.vue',
  'slides/01-centralized-vs-decentralized/views/strings.ts',
  'slides/03-gossip/views/strings.ts',
  'slides/04-partitions/views/strings.ts',
  'slides/05-eclipse/views/strings.ts',
  'slides/06-libp2p/views/strings.ts',
  'slides/08-dos/components/attacker-score.ts',
  'slides/08-dos/components/decays.ts',
  'slides/08-dos/figures/score-trial.ts',
  'slides/08-dos/views/strings.ts',
  'slides/09-search/components/BarChart.vue',
  'slides/09-search/figures/flood-grid.ts',
  'slides/09-search/views/strings.ts',
  'slides/10-swarms/components/PieceTimes.vue',
  'slides/10-swarms/views/delivery-strings.ts',
  'slides/10-swarms/views/swarm-strings.ts',
  'slides/11-trust/views/signature-strings.ts',
  'slides/11-trust/views/trust-strings.ts',
  'slides/12-privacy/views/path-strings.ts',
  'slides/12-privacy/views/spy-strings.ts',
  'slides/13-chains/beat-values.ts',
  'slides/13-chains/figures/SampleColumns.vue',
  'slides/13-chains/views/agreement-strings.ts',
  'slides/13-chains/views/chain-strings.ts',
  'slides/14-storage/figures/BreakEven.vue',
  'slides/14-storage/views/strings.ts',
  'slides/15-futures/components/strings.ts',
  'slides/15-futures/figures/takedown-targets.ts',
  'slides/15-futures/views/strings.ts',
  'slides/17-full-node/components/chain-map.ts',
  'slides/theme/components/LabRoom.vue',
  'ui/dashboard/DebriefPanel.vue',
  'ui/dashboard/LogPanel.vue',
  'ui/dashboard/TelemetryBoard.vue',
  'ui/dashboard/TimePanel.vue',
  'ui/dashboard/board-view.ts',
  'ui/dashboard/plot.ts',
  'ui/demo/ParameterSlider.vue',
  'ui/demo/presented/demo-steps.ts',
  'ui/demo/presented/use-shown-demo.ts',
  'ui/figures/FigureStatus.vue',
  'ui/figures/NodeButton.vue',
  'ui/figures/StemFigure.vue',
  'ui/labs/audience-stats.ts',
  'ui/labs/code/browser-wording.ts',
  'ui/labs/code/compile.ts',
  'ui/labs/code/find-imports.ts',
  'ui/player/use-overview.ts',
  'ui/views/network/painter.ts',
  'ui/views/sketch/run-events.ts',
]

const standIns: ReadonlyMap<string, string> = new Map(
  filesWithStandIns.map((path) => [path, path.replace(/^ui/, 'ui/compat').replace(/^slides/, 'slides/theme/compat')]),
)

/** New paths by old path. Both are relative to Peerlab's root. */
export const movedFiles: ReadonlyMap<string, string> = new Map([
  ...standIns,
  ['slides/03-gossip/components/ForkFigure.vue', 'slides/03-gossip/figures/ForkByHand.vue'],
  ['slides/03-gossip/components/MeshFigure.vue', 'slides/03-gossip/figures/MeshRepair.vue'],
  ['apps/book/chapter/PlaybackBar.vue', 'ui/demo/DemoBar.vue'],
  ['slides/read/chapter/PlaybackBar.vue', 'ui/demo/DemoBar.vue'],
  ['slides/10-swarms/components/ChokeFigure.vue', 'slides/10-swarms/figures/EarnSlot.vue'],
  ['slides/10-swarms/components/RarestFirst.vue', 'slides/10-swarms/figures/PickPiece.vue'],
  ['slides/10-swarms/components/StreamShapes.vue', 'slides/10-swarms/figures/BreakTree.vue'],
  ['slides/11-trust/components/EscrowFigure.vue', 'slides/11-trust/figures/RobEscrow.vue'],
  ['slides/11-trust/components/TrustSteps.vue', 'slides/11-trust/figures/AskAround.vue'],
  ['slides/12-privacy/figures/CompromisedClients.vue', 'slides/12-privacy/views/GuardsView.vue'],
  ['slides/12-privacy/figures/OnionJourney.vue', 'slides/12-privacy/views/OnionView.vue'],
  ['slides/13-chains/components/QuorumOverlap.vue', 'slides/13-chains/figures/PickQuorum.vue'],
  ['slides/13-chains/components/WorkFigure.vue', 'slides/13-chains/figures/MineBlocks.vue'],
  ['slides/13-chains/figures/BlockRace.vue', 'slides/13-chains/views/ChainRace.vue'],
  ['slides/13-chains/figures/ReplicaLogs.vue', 'slides/13-chains/views/QuorumView.vue'],
  ['slides/13-chains/figures/StakeBars.vue', 'slides/13-chains/views/MeltingStake.vue'],
  ['slides/14-storage/components/MedianFigure.vue', 'slides/14-storage/figures/MeanAndMedian.vue'],
  ['slides/14-storage/components/MerkleFigure.vue', 'slides/14-storage/figures/MerkleProof.vue'],
  ['slides/14-storage/components/PageLifeFigure.vue', 'slides/14-storage/figures/CloseTheLaptop.vue'],
  ['slides/14-storage/figures/GlobalModel.vue', 'slides/14-storage/views/LearningView.vue'],
  ['slides/14-storage/figures/ModelPlot.vue', 'slides/14-storage/views/LearningView.vue'],
  ['slides/14-storage/figures/PageTimeline.vue', 'slides/14-storage/views/ProvidersView.vue'],
  ['slides/15-futures/components/FourGone.vue', 'slides/15-futures/figures/RemovableNodes.vue'],
  ['slides/15-futures/figures/TwoHandshakes.vue', 'slides/15-futures/views/HandshakeView.vue'],
  ...fileMoves.flatMap(([from, to, names]) =>
    names.split(/\s+/).map((name) => [`${from}/${name}`, `${to}/${name}`] as const),
  ),
])

/**
 * Returns the file that a released path leads to, or undefined if it's unchanged. As in an import, the extension `.ts`
 * may be left out or written as `.js`.
 */
export function movedPath(path: string): string | undefined {
  const file = /\.(?!js$)\w+$/.test(path) ? path : path.replace(/(?:\.js)?$/, '.ts')
  const move = directoryMoves.findLast(([from]) => file.startsWith(from))
  const moved = movedFiles.get(file) ?? (move && file.replace(...move))
  return moved && (standIns.get(moved) ?? moved)
}

/** The files that replace the built-in modules' former components, by tag name. */
export const replacedTags: ReadonlyMap<string, string> = new Map(
  [...movedFiles].flatMap(([from, to]) => {
    const [, tag] = /^slides\/\d[^/]+\/components\/(\w+)\.vue$/.exec(from) ?? []
    return tag === undefined ? [] : [[tag, to] as const]
  }),
)
