<!-- Who uploads to six users in a CDN, and who does in a swarm. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const serverY = 110
const userY = 330
const userX = (user: number): number => 84 * user
const designs = [
  { name: 'CDN', x: 150, servers: [0.5, 2.5, 4.5], usersUpload: false },
  { name: 'Swarm', x: 710, servers: [2.5], usersUpload: true },
]
</script>

<template>
  <SlideFigure
    label="In a CDN, three servers upload to six users. In a swarm, one server does, and the users upload to each other."
  >
    <g v-for="(y, name) in { servers: serverY, users: userY }" :key="name">
      <rect class="area" :y="y - 55" width="1168" height="110" rx="14" />
      <text class="bold-text" x="16" :y="y + 8" text-anchor="start">{{ name }}</text>
    </g>
    <g v-for="{ name, x, servers, usersUpload } of designs" :key="name" :transform="`translate(${x} 0)`">
      <text class="big-text" x="210" y="32">{{ name }}</text>
      <g v-for="server of servers" :key="server">
        <FigureNode :x="userX(server)" :y="serverY" :r="32" tone="second" />
        <FigureArrow
          v-for="user of [server - 0.5, server + 0.5]"
          :key="user"
          :x1="userX(server)"
          :y1="serverY"
          :x2="userX(user)"
          :y2="userY"
          kind="names"
        />
      </g>
      <g v-for="(_, user) of 6" :key="user" :transform="`translate(${userX(user)} ${userY})`">
        <FigureNode :x="0" :y="0" :r="20" :tone="usersUpload ? 'good' : 'idle'" />
        <template v-if="usersUpload && user < 5">
          <FigureArrow :x1="0" :y1="-12" :x2="userX(1)" :y2="-12" :gap="22" />
          <FigureArrow :x1="userX(1)" :y1="12" :x2="0" :y2="12" :gap="22" />
        </template>
      </g>
      <text class="huge-text" :class="usersUpload ? 'fill-good' : 'fill-second'" x="210" y="446">{{
        usersUpload ? 'every user uploads' : 'only servers upload'
      }}</text>
      <text x="210" y="484">Capacity grows with {{ usersUpload ? 'the audience' : 'the budget' }}.</text>
    </g>
  </SlideFigure>
</template>
