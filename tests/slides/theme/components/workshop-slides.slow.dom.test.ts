import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { activityEntry, addressEntry, dashboardEntry, packageEntry } from '../../../../stage/protocol/messages.ts'
import { labTrackEntry } from '../../../../stage/protocol/lab-board.ts'
import { fetchedLabsEntry } from '../../../../stage/protocol/lab-files.ts'
import LabMark from '../../../../ui/labs/LabMark.vue'
import { mockSlide } from '../../../ui/support/host.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { attributesOf, click, settle, stylesOf, textOf, textsOf } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

const tasks = [
  { id: 'a', title: 'Send' },
  { id: 'b', title: 'Repair' },
  { id: 'c', title: 'Tune', tier: 'stretch' },
]
const agenda = [
  { module: '03-gossip' },
  { lab: 'gossip', title: 'Rumors', minutes: 30 },
  { breakMinutes: 10, title: 'Coffee' },
  { module: '03-gossip' },
]
const courseModules = [
  { id: '03-gossip', title: 'Gossip', question: 'How fast?' },
  { id: 'own', title: 'Own', question: 'Why?' },
]
const shownSlides = [
  [undefined, 5],
  [0, 20],
  [1, 30],
  [2, 10],
  [3, 15],
  [undefined, 2],
].map(([step, minutes]) => ({ step, minutes, source: agenda[step] ?? {} }))

/** Opens a component on slide 2 of a workshop that starts at 9:00. */
async function open(
  name: string,
  { context = 'presenter', step = 1, props = {}, hasPlan = true, steps = agenda, frontmatter = {} } = {},
) {
  vi.useFakeTimers({
    toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
    now: new Date(2026, 0, 1, 9),
  })
  vi.stubEnv('PROD', true)
  const session = await joinRoom()
  const slides = ref(
    [{ module: '03-gossip' }, { agenda: step }].map((frontmatter, i) => ({
      no: i + 1,
      meta: { slide: { frontmatter } },
    })),
  )
  const clicks = ref(0)
  mockSlide({ renderContext: ref(context), frontmatter })
  mockModules({
    '@slidev/client': {
      useIsSlideActive: () => ref(true),
      useNav: () => ({ slides, isPrintMode: ref(false) }),
      useSlideContext: () => ({ $page: ref(2), $clicks: clicks, $renderContext: ref(context) }),
    },
    '/ui/room/served.ts': { isServed: true },
    '/ui/room/workshop.ts': { workshop: hasPlan ? { agenda: steps, starts: 9 * 60 } : undefined },
    '/ui/labs/labs.ts': {
      tasksOf: () => tasks,
      fileOf: (lab) => `${lab}.ts`,
      titleOfLab: () => 'Rumors',
      labsOf: (id) => (id === 'own' ? [] : ['gossip', 'mesh']),
    },
    '/ui/labs/use-progress.ts': { useProgress: () => ref({ labs: { mesh: { passed: 1, tasks: 3 } } }) },
    '/slides/modules.ts': { courseModules, warmUpLab: 'hello' },
    '/slides/theme/deck/select-slides.ts': { shownSlides },
  })
  stubComponents({
    '/slides/theme/components/FitContent.vue': [],
    '/ui/dashboard/IncidentBoard.vue': ['view', 'isHidden', 'spec'],
  })
  const { default: component } = await import(`../../../../slides/theme/components/${name}.vue`)
  const page = mount(component, {
    props,
    global: {
      components: { LabMark },
      stubs: {
        teleport: true,
        RouterLink: true,
        Link: { name: 'SlideLink', props: ['to'], template: '<a><slot /></a>' },
      },
    },
  })
  return { ...session, page, clicks }
}

test('the agenda gives each step its time, and marks a module that continues', async () => {
  const { page } = await open('WorkshopAgenda')
  expect(textsOf(page, 'li')).toEqual([
    '9:05 Gossip How fast? 20 min',
    '9:25 Rumors (lab) 30 min',
    '9:55 Coffee 10 min',
    '10:05 Gossip continued 15 min',
  ])
  expect(page.get('.agenda-length').text()).toContain('10:22')
  expect(stylesOf(page, '.has-1-columns', '--rows')).toEqual(['4'])
})

test("a self-paced visitor's agenda has no times", async () => {
  const { page } = await open('WorkshopAgenda')
  const { isSelfPaced } = await import('../../../../ui/votes/own-guesses.ts')
  isSelfPaced.value = true
  await settle()
  expect(textsOf(page, 'li')).toEqual(['1 Gossip How fast?', '2 Rumors (lab)', '3 Coffee', '4 Gossip continued'])
  expect(page.find('.agenda-bar').exists()).toBe(false)
})

test.each([
  ['a lecture', [agenda[0]], 'Thank you. Choose your next step'],
  ['a plan with a lab', agenda, 'Thank you. Your node has its block'],
])('after the story of your node, %s has its own ending', async (_, steps, title) => {
  const { page } = await open('AgendaStep', { step: 4, steps, frontmatter: { journeyStages: ['end'] } })
  expect(page.get('h1').text()).toBe(title)
})

test('the next steps link to the site, and show an address once there is one', async () => {
  const { page, room, tell } = await open('NextSteps')
  expect(textsOf(page, 'code')).toEqual(['npx peerlab start'])
  await tell(addressEntry, 'http://192.0.2.7:3030/')
  expect(textsOf(page, 'code')).toEqual(['192.0.2.7:3030'])
  const paths = ['playground/?puzzle=1', 'practice/#hello', 'read/03-gossip/']
  expect(attributesOf(page, 'a', 'href')).toEqual(paths.map((path) => `./${path}`))
  expect(room.get(activityEntry).links.map(({ path }) => path)).toEqual(paths)
})

test("a lab step announces itself, and lists the core tasks until there's progress to show", async () => {
  const { page, room, tell } = await open('AgendaStep')
  await click(page, '−5')
  expect(room.get(activityEntry)).toEqual({ slide: 2, title: 'Rumors', lab: 'gossip' })
  expect(textsOf(page, 'li')).toEqual(['Send', 'Repair'])
  expect(textOf(page.get('.agenda-time'))).toMatch(/^25:00 back at 09:25/)
  await tell(labTrackEntry('gossip'), { tasksPassed: 11, stops: ['a', 'b', 'stretch'], dots: [2, 3, 4] })
  expect(page.get('h1').text()).toBe('Together, you’ve passed 11 tasks')
  expect(textOf(page.get('[role=timer]'))).toBe('25 min left')
  expect(page.findAll('circle')).toHaveLength(9)
})

test.each([
  ['previewNext', 2, 'Coffee'],
  ['presenter', 4, 'Thank you'],
])('in the %s context, step %i shows "%s" and starts no timer', async (context, step, title) => {
  const { page, takeSent } = await open('AgendaStep', { context, step })
  expect(page.get('h1').text()).toBe(title)
  expect(await takeSent()).toEqual([])
})

test.each(['LabStart', 'LabBrief'])('%s names the session once it is shared', async (name) => {
  const { page, tell } = await open(name, { props: { lab: 'gossip' }, hasPlan: false })
  expect(page.html()).not.toMatch(/--session|<img/)
  await tell(addressEntry, 'http://localhost:3030/')
  expect(textOf(page)).toMatch(/lab watch gossip.* --session localhost:3030 /)
  expect(page.get('a').attributes('href')).toMatch(/^http:\/\/localhost:3030\/\w.*gossip/)
  expect(page.get('img').attributes('src')).toContain('gossip')
})

test.each(['LabStart', 'LabBrief', 'JoinSteps'])("%s says how to fetch only the presenter's own lab", async (name) => {
  const { page, tell } = await open(name, { props: { lab: 'gossip' }, hasPlan: false })
  await tell(addressEntry, 'http://localhost:3030/')
  await tell(fetchedLabsEntry, ['another'])
  expect(textOf(page)).not.toContain('fetch')
  await tell(fetchedLabsEntry, ['gossip'])
  expect(textOf(page)).toContain('npx peerlab lab fetch --session localhost:3030')
})

test.each(['LabBrief', 'LabStart'])('%s has no link to the lab in print', async (name) => {
  const { page } = await open(name, { context: 'print', props: { lab: 'gossip' }, hasPlan: false })
  expect(textsOf(page, 'a')).toEqual([])
})

test.each([
  ['gossip', ['gossip.ts']],
  ['unplanned', []],
])("in a plan, LabStart leaves joining the %s lab to the lab's step", async (lab, lines) => {
  const { page } = await open('LabStart', { props: { lab } })
  expect(textsOf(page, '.command-line, a')).toEqual(lines)
})

test("a shared session's setup slide offers the package if there is one, and names the plan's first lab", async () => {
  const { page, tell } = await open('SetupCommands')
  await tell(addressEntry, 'http://localhost:3030/')
  expect(textsOf(page, '.command-line').join()).toMatch(
    /^npm install.*init.*lab watch gossip --session localhost:3030$/,
  )
  expect(textOf(page)).toMatch(/^In your browser.*practice\/#gossip.*npm install/)
  await tell(packageEntry, true)
  expect(textsOf(page, '.command-line')[0]).toBe('localhost:3030/install')
})

test.each([
  ['slide', '1 of 3 tasks', '/1'],
  ['print', 'ready', 1],
])('in the %s context, the overview marks a started lab as "%s"', async (context, mark, address) => {
  const { page } = await open('CourseOverview', { context })
  expect(textsOf(page, 'tbody tr')).toEqual(['3 Gossip How fast? gossip ready', `mesh ${mark}`, '2 Own Why?'])
  expect(textsOf(page, '.is-left-out')).toEqual(['Why?'])
  expect(page.getComponent({ name: 'SlideLink' }).props('to')).toBe(address)
})

test.each([
  ['slide', true],
  ['previewNext', false],
])("in the %s context, a click turns a dashboard's page, for every window: %s", async (context, isLive) => {
  const { page, clicks, tell, takeSent } = await open('IncidentDashboard', {
    context,
    props: { incident: 'outage', seed: 4 },
  })
  await tell(dashboardEntry(2), { node: 'alpha', enlargedPanel: 'latency' })
  clicks.value++
  expect(await takeSent()).toHaveLength(Number(isLive))
  expect(page.getComponent({ name: 'IncidentBoard' }).props()).toEqual({
    view: { node: 'alpha', page: 1 },
    isHidden: !isLive,
    spec: { scenario: 'outage', seed: 4, parameters: {} },
  })
})
