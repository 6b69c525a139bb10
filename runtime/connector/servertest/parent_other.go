//go:build !linux

package servertest

import "syscall"

func endsWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{} }

// holdForks does nothing: package net may take the lock of forks itself here.
func holdForks() (release func()) { return func() {} }
